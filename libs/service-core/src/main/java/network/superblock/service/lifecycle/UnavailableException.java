package network.superblock.service.lifecycle;

/** A dependency does not answer now. The same call may succeed later. */
public class UnavailableException extends RuntimeException {

  public UnavailableException(String message) {
    super(message);
  }

  public UnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
