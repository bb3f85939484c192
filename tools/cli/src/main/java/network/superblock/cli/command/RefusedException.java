package network.superblock.cli.command;

/** The network refused a request or found nothing. The message says why. */
public final class RefusedException extends RuntimeException {

  public RefusedException(String message) {
    super(message);
  }
}
