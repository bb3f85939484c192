package network.superblock.sequencer.domain.voting;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.scp.MessageChecks.MUST_REPEAT;
import static network.superblock.protocol.scp.MessageChecks.refusal;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.sequencer.domain.client.Leg;

/**
 * Checks the planned messages of one xT, because a dishonest publisher can invent and reorder them.
 * PlannedMessages.tla shows that each check is needed. See docs/spec/sequencer.md, "Executing a
 * leg".
 */
final class PlanChecks {

  private PlanChecks() {}

  /** Rejects a plan with misrouted, duplicate or too many messages for the xT's {@code chains}. */
  static Optional<VoteRefusal> checkPlan(SortedSet<ChainId> chains, List<MailboxMessage> plan) {
    var headers = new HashSet<MailboxHeader>();
    for (var message : plan) {
      var header = message.header();
      // Reject a planned message unless it links two of the xT's rollups. The publisher could forge
      // any other message, because no sending rollup would check it.
      if (header.source().equals(header.destination())
          || !chains.contains(header.source())
          || !chains.contains(header.destination())) {
        return refusal(
            EXECUTION_FAILED,
            "its plan has " + header.text() + ", which does not join two of its rollups");
      }
      if (!headers.add(header)) {
        return refusal(EXECUTION_FAILED, "its plan has " + header.text() + " twice");
      }
    }
    return chains.stream().allMatch(chain -> InboxLimits.allow(to(chain, plan)))
        ? Optional.empty()
        : refusal(EXECUTION_FAILED, "its plan delivers too much: " + InboxLimits.TEXT);
  }

  /**
   * Rejects a leg that failed or deviated from its plan, which must have passed {@link #checkPlan}.
   */
  static Optional<VoteRefusal> checkResult(
      Leg leg, List<MailboxMessage> plan, SimulationResult result) {
    var inbox = to(leg.chain(), plan);
    return switch (result) {
      case Failed(var why) -> Optional.of(why);
      case MissingMessage(var header, _) ->
          MessageChecks.checkMissingMessage(leg.chain(), leg.peers(), inbox, header)
              .or(() -> Optional.of(VoteRefusal.waitingFor(header)));
      case Succeeded run ->
          MessageChecks.checkWrites(leg.chain(), leg.peers(), run.written())
              .or(() -> MessageChecks.checkReads(inbox, run.consumed()))
              .or(() -> checkEvents(leg, plan, run))
              .or(() -> checkOrder(plan, run.accesses()));
    };
  }

  /**
   * Rejects a leg whose writes or reads differ from its plan. Order matters, because mailbox roots
   * are running hashes of the messages of each pair and direction.
   */
  private static Optional<VoteRefusal> checkEvents(
      Leg leg, List<MailboxMessage> plan, Succeeded run) {
    var outbox = from(leg.chain(), plan);
    var inbox = to(leg.chain(), plan);
    for (var peer : leg.peers()) {
      var difference =
          difference("write", to(peer, outbox), to(peer, run.written()))
              .or(() -> difference("read", from(peer, inbox), from(peer, run.consumed())));
      if (difference.isPresent()) {
        return refusal(EXECUTION_FAILED, MUST_REPEAT + difference.get());
      }
    }
    return Optional.empty();
  }

  private static Optional<String> difference(
      String verb, List<MailboxMessage> planned, List<MailboxMessage> actual) {
    for (var i = 0; i < planned.size(); i++) {
      if (i == actual.size() || !actual.get(i).equals(planned.get(i))) {
        return Optional.of(
            "it does not %s %s as planned".formatted(verb, planned.get(i).header().text()));
      }
    }
    return actual.stream()
        .skip(planned.size())
        .findFirst()
        .map(extra -> "it was not planned to %s %s".formatted(verb, extra.header().text()));
  }

  /**
   * Rejects a leg that writes a message after reading one that comes later in the plan. Otherwise a
   * dishonest publisher could forge two messages that each cause the other.
   */
  private static Optional<VoteRefusal> checkOrder(
      List<MailboxMessage> plan, List<MailboxAccess> accesses) {
    var latestRead = -1;
    for (var access : accesses) {
      var index = plan.indexOf(access.message());
      if (access instanceof MailboxAccess.Consumed) {
        latestRead = Math.max(latestRead, index);
      } else if (index < latestRead) {
        return refusal(
            EXECUTION_FAILED,
            "it reads %s before it writes %s, against the order of its plan"
                .formatted(plan.get(latestRead).header().text(), access.message().header().text()));
      }
    }
    return Optional.empty();
  }

  private static List<MailboxMessage> from(ChainId source, List<MailboxMessage> messages) {
    return messages.stream().filter(it -> it.header().source().equals(source)).toList();
  }

  private static List<MailboxMessage> to(ChainId destination, List<MailboxMessage> messages) {
    return messages.stream().filter(it -> it.header().destination().equals(destination)).toList();
  }
}
