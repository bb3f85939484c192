package network.superblock.service.postgres;

/** Thrown when a database write is rejected because another replica has become the leader. */
public final class DeposedException extends RuntimeException {

  public DeposedException(long epoch) {
    super("epoch " + epoch + " is over: another replica leads");
  }
}
