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
 * An xT of the simulated market: its status in the queue and its execution on the rollups.
 *
 * @param committedAt the time of the queue's commit event; empty if not committed
 * @param reason the latest reason why the xT broke, aborted or was requeued
 * @param legs empty for a relayed xT that has not committed, whose transactions are still private
 */
public record BookedXt(
    XtId id,
    StatusName status,
    Optional<Instant> committedAt,
    Optional<XtReason> reason,
    List<Leg> legs) {

  /**
   * A leg of a market xT: one transaction in which the bridge takes or pays out tokens.
   *
   * @param promised the payout reported at commit, in the format of {@link Run#paidOut}; empty if
   *     the queue reported no complete results
   * @param runs the transaction's successful executions in the rollup's canonical chain
   */
  public record Leg(
      ChainId chain, Hash32 transaction, Map<ChainId, BigInteger> promised, List<Run> runs) {}

  /**
   * A successful execution of a transaction at a block height.
   *
   * @param paidOut the amount the bridge minted or released, minus the amount it burnt or locked.
   *     Keyed by the token's home chain, because the two test tokens may have the same address.
   */
  public record Run(long height, Map<ChainId, BigInteger> paidOut) {}

  /**
   * Returns how much of a rollup's token the bridges paid out in this xT, minus what they took in.
   * The result is zero if all legs executed.
   */
  public BigInteger paidOut(ChainId home) {
    return legs.stream()
        .flatMap(leg -> leg.runs().stream())
        .map(run -> run.paidOut().getOrDefault(home, BigInteger.ZERO))
        .reduce(BigInteger.ZERO, BigInteger::add);
  }
}
