package network.superblock.xtqueue.domain.scheduler.planning;

import java.math.BigInteger;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;

/**
 * Refuses an xT that takes a wrapper home for only a share of its amount, without a minimum. See
 * docs/spec/queue.md, "A shortfall".
 */
public final class PayoutRule {

  /**
   * A bridge that holds less of a token than it has locked, and so pays every holder a share.
   *
   * @param revertData the error with which that bridge refuses a deposit
   */
  public record Shortfall(ChainId home, BigInteger held, BigInteger locked, Bytes revertData) {}

  private PayoutRule() {}

  /** Makes an xT that would commit fail, because it would bear this shortfall unchecked. */
  public static void apply(Planner xt, Shortfall shortfall) {
    if (xt.objection().isPresent()) {
      return;
    }
    var detail =
        "%s: the bridge holds %s of the %s that it has locked, and pays that share only to an xT with a minimum"
            .formatted(MessageChecks.LOST_PAYMENT, shortfall.held(), shortfall.locked());
    var refusal = new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, detail);
    xt.refuse(shortfall.home(), refusal.withRevertData(shortfall.revertData()));
  }
}
