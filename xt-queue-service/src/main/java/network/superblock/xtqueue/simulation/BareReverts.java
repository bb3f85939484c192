package network.superblock.xtqueue.simulation;

import java.util.List;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtReason.ServedCall;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.xtqueue.RollupMailboxes;
import network.superblock.xtqueue.domain.scheduler.planning.Planner;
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
   * message.
   */
  SimulatedLeg explain(Round round, SimulatedLeg response) {
    if (!(response.result() instanceof SimulationResult.Failed(var refusal))) {
      return response;
    }
    var calls =
        namedCalls(round, refusal).stream().map(it -> it.selector() + " on " + it.to()).toList();
    if (calls.isEmpty()) {
      return response;
    }
    var detail = refusal.detail() + "; the leg serves " + String.join(", ", calls);
    var failed = new SimulationResult.Failed(refusal.withDetail(detail));
    return new SimulatedLeg(failed, response.transactions(), response.traced());
  }

  /** Adds those calls as a field to the reason for a planner's objection. */
  XtReason explain(XtReason reason, Planner planner) {
    return planner.objection().orElse(null) instanceof AbortReason.VotedDown(var chain, var refusal)
        ? reason.withServedCalls(namedCalls(planner.repetitionOf(chain), refusal))
        : reason;
  }

  private List<ServedCall> namedCalls(Round round, VoteRefusal refusal) {
    var calls = isBare(refusal) ? callsIn(round.chain(), round.inbox()) : List.<ServedCall>of();
    return calls.size() > MAX_NAMED ? List.of() : calls;
  }

  private static boolean isBare(VoteRefusal refusal) {
    return refusal.cause() == VoteRefusal.Cause.EXECUTION_FAILED
        && (refusal.revertData().isEmpty() || refusal.revertData().equals(FAILED_CALL));
  }

  private List<ServedCall> callsIn(ChainId chain, List<MailboxMessage> inbox) {
    return mailboxes.mailboxOf(chain).map(contracts::forMailbox).stream()
        .flatMap(own -> inbox.stream().flatMap(it -> RollupContracts.callsIn(it, own).stream()))
        .filter(call -> !call.createsWrapper())
        .map(call -> new ServedCall(call.app(), call.selector()))
        .distinct()
        .toList();
  }
}
