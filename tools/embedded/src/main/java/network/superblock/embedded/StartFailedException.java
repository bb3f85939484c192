package network.superblock.embedded;

/** A component failed to start. The message gives the cause and, if known, the fix. */
public final class StartFailedException extends RuntimeException {

  public StartFailedException(String message) {
    super(message);
  }

  public StartFailedException(String message, Throwable cause) {
    super(message, cause);
  }
}
