package network.superblock.xtqueue.domain.scheduler.planning;

import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;

/**
 * Refuses an xT that has the bridge lock tokens for or on a rollup that is leaving, because they
 * could never come home. See docs/spec/queue.md, "A rollup that leaves".
 */
public final class DepositRule {

  private DepositRule() {}

  /**
   * Makes an xT that would commit fail, if it makes such a deposit.
   *
   * @param isDeposit whether a message takes tokens away from their home rollup
   */
  public static void apply(Planner xt, Set<ChainId> leaving, Predicate<MailboxMessage> isDeposit) {
    if (leaving.isEmpty() || xt.objection().isPresent()) {
      return;
    }
    for (var message : xt.messages()) {
      var header = message.header();
      var leaver =
          Stream.of(header.destination(), header.source()).filter(leaving::contains).findFirst();
      if (leaver.isPresent() && isDeposit.test(message)) {
        var detail =
            "%s: rollup %s is leaving the network, so tokens may only go home"
                .formatted(MessageChecks.LOST_PAYMENT, leaver.get());
        xt.refuse(header.source(), new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, detail));
        return;
      }
    }
  }
}
