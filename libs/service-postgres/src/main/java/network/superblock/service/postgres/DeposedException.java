package network.superblock.service.postgres;

/** Another replica leads now; nothing was written. */
public final class DeposedException extends RuntimeException {

  public DeposedException(long epoch) {
    super("epoch " + epoch + " is over: another replica leads");
  }
}
