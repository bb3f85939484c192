package network.superblock.market;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.api.xt.XtReason;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;

/**
 * Holds the queue's status of one xT of the market, and what the rollups have done with it.
 *
 * @param committedAt the time of the queue's event; empty if it has not committed
 * @param reason why it broke, aborted or was queued again last
 * @param legs none for an xT of the relayer that has not committed, because those are secret
 */
public record BookedXt(
    XtId id,
    StatusName status,
    Optional<Instant> committedAt,
    Optional<XtReason> reason,
    List<Leg> legs) {

  /**
   * A leg, which in the market is one transaction in which the bridge takes or pays out tokens.
   *
   * @param promised what it pays out by the results of the commit, in the form of {@link
   *     Run#paidOut}; empty if the queue has given no whole results
   * @param runs each time that it has succeeded in the rollup's present chain
   */
  public record Leg(
      ChainId chain, Hash32 transaction, Map<ChainId, BigInteger> promised, List<Run> runs) {}

  /**
   * A transaction's success in the block of this height.
   *
   * @param paidOut what the bridge has minted or released, less what it has burnt or locked. A
   *     token goes by its home, because gold and silver may have the same address.
   */
  public record Run(long height, Map<ChainId, BigInteger> paidOut) {}

  /**
   * Returns what its legs have paid out of a rollup's token. A whole xT takes as much as it pays.
   */
  public BigInteger paidOut(ChainId home) {
    return legs.stream()
        .flatMap(leg -> leg.runs().stream())
        .map(run -> run.paidOut().getOrDefault(home, BigInteger.ZERO))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
