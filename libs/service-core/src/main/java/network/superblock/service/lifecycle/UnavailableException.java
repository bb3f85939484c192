package network.superblock.service.lifecycle;

/** A dependency does not respond. A retry may succeed. */
public class UnavailableException extends RuntimeException {

  public UnavailableException(String message) {
    super(message);
  }

  public UnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
