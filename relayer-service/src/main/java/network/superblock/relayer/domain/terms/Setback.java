package network.superblock.relayer.domain.terms;

import network.superblock.ethereum.Bytes;

/**
 * The failure that a request's report names.
 *
 * @param isDelay whether the request itself has not been found at fault
 */
public record Setback(String detail, Bytes revertData, boolean isDelay) {

  public static final Setback NONE = new Setback("", Bytes.EMPTY, true);

  public static Setback of(Failure failure) {
    var data = failure instanceof Failure.WouldFail it ? it.revertData() : Bytes.EMPTY;
    return new Setback(failure.detail(), data, failure instanceof Failure.Delayed);
  }

  /** Returns the later setback, unless it would hide a cause that the user can act on. */
  public Setback then(Setback later) {
    return later.equals(NONE) || (later.isDelay() && !isDelay) ? this : later;
  }
}
