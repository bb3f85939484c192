package network.superblock.cli.command;

/** A broker or a service does not respond. The message names it and suggests a fix. */
public final class UnreachableException extends RuntimeException {

  public UnreachableException(String message) {
    super(message);
  }
}
