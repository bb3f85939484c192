package network.superblock.service.lifecycle;

/** Thrown when an external system, such as Kafka, does not respond. A retry may succeed. */
public class UnavailableException extends RuntimeException {

  public UnavailableException(String message) {
    super(message);
  }

  public UnavailableException(String message, Throwable cause) {
    super(message, cause);
  }
}
