package network.superblock.cli.command;

/** Thrown if a Kafka broker or a service does not respond. The message suggests a fix. */
public final class UnreachableException extends RuntimeException {

  public UnreachableException(String message) {
    super(message);
  }
}
