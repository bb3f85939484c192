package network.superblock.runtime.postgres;

/** Another replica leads now; nothing was written. */
public final class DeposedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public DeposedException(long epoch) {
    super("epoch " + epoch + " is over: another replica leads");
  }
}
