package network.superblock.xtqueue.simulation;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.xt.RollupContracts;
import org.springframework.stereotype.Component;

/**
 * Helps to debug a leg that reverted without a reason, by listing the contracts that other rollups
 * called in that leg. It does not reveal the calls' arguments.
 */
@Component
final class BareReverts {

  /** OpenZeppelin reverts with {@code FailedCall()} when a call has reverted without data. */
  private static final Bytes FAILED_CALL = Bytes.fromHex("0xd6bda275");

  /** The most incoming calls that are listed in the error message of a reverted leg. */
  private static final int MAX_NAMED = 3;

  private final RollupMailboxes mailboxes;
  private final RollupContracts contracts;

  BareReverts(RollupMailboxes mailboxes, RollupContracts contracts) {
    this.mailboxes = mailboxes;
    this.contracts = contracts;
  }

  /**
   * If a leg reverted without a reason, appends its incoming cross-rollup calls to the error
   * message. The explorer parses that text.
   */
  SimulatedLeg explain(Round round, SimulatedLeg response) {
    if (!(response.result() instanceof SimulationResult.Failed(var refusal)) || !isBare(refusal)) {
      return response;
    }
    var calls = callsIn(round.chain(), round.inbox());
    if (calls.isEmpty() || calls.size() > MAX_NAMED) {
      return response;
    }
    var detail = refusal.detail() + "; the leg serves " + String.join(", ", calls);
    var failed = new SimulationResult.Failed(refusal.withDetail(detail));
    return new SimulatedLeg(failed, response.transactions(), response.traced());
  }

  private static boolean isBare(VoteRefusal refusal) {
    return refusal.cause() == VoteRefusal.Cause.EXECUTION_FAILED
        && (refusal.revertData().isEmpty() || refusal.revertData().equals(FAILED_CALL));
  }

  private List<String> callsIn(ChainId chain, List<MailboxMessage> inbox) {
    return mailboxes.mailboxOf(chain).map(contracts::forMailbox).stream()
        .flatMap(own -> inbox.stream().flatMap(it -> RollupContracts.callsIn(it, own).stream()))
        .filter(call -> !call.createsWrapper())
        .map(call -> call.selector() + " on " + call.app())
        .distinct()
        .toList();
  }
}
