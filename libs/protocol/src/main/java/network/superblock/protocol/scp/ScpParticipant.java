package network.superblock.protocol.scp;

import java.util.ArrayList;
import java.util.Optional;
import network.superblock.protocol.Step;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.CircMessage;
import network.superblock.protocol.message.vote.MessageVersion;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ParticipantState.AwaitingMessage;
import network.superblock.protocol.scp.ParticipantState.Executed;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.ParticipantState.Refused;
import network.superblock.protocol.scp.ParticipantState.Running;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/**
 * An xT in one instance, as one of its sequencers sees it: execute the leg, wait for the message
 * that is missing, deliver it, execute again, until the leg succeeds or fails. The effects are the
 * messages to send. See docs/protocol.md, "Executing a leg".
 *
 * <p>Only messages that an execution asked for are delivered, in the order in which it asked, so a
 * peer cannot fill the block with messages that nobody reads.
 */
public final class ScpParticipant {

  private ScpParticipant() {}

  public static Executing start(Leg leg) {
    return new Executing(leg, LegMessages.NONE);
  }

  /**
   * Takes a peer's message. The leg must run again if it waits for that message, or has read an
   * earlier version.
   */
  public static Running receive(Running s, MailboxMessage message, MessageVersion version) {
    if (!s.leg().expects(message.header())) {
      return s;
    }
    var exchange = s.exchange().receiving(message, version);
    if (s instanceof AwaitingMessage waiting && waiting.awaits(message)) {
      // If the message is too large, the leg misses it once more and is then refused.
      return new Executing(
          s.leg(), exchange.hasRoomFor(message) ? exchange.delivering(message) : exchange);
    }
    var isStale = s.exchange().hasDelivered(message.header()) && !exchange.equals(s.exchange());
    return isStale ? new Executing(s.leg(), exchange) : s.with(exchange);
  }

  /** Forgets the leg's result, because the state before it has changed. */
  public static Executing again(Running s) {
    return new Executing(s.leg(), s.exchange());
  }

  /**
   * Takes the result of the leg's latest execution.
   *
   * @param isUndisturbed whether all its executions ran in the same block and behind the same
   *     transactions. Then a changed message is the leg's own fault
   */
  public static Step<ParticipantState, CircMessage> executed(
      Running before, SimulationResult result, boolean isUndisturbed) {
    var s = again(before);
    return take(s, result, LegChecks.to(s, result, isUndisturbed));
  }

  /** Takes the result of a leg that shares its trial with others, and revises its messages. */
  public static Step<ParticipantState, CircMessage> revised(
      Running before, SimulationResult result) {
    var s = again(before);
    return take(s, result, LegChecks.to(s, result, MessageVersion.MAX_ROUND));
  }

  private static Step<ParticipantState, CircMessage> take(
      Executing s, SimulationResult result, Optional<VoteRefusal> objection) {
    return switch (objection.<SimulationResult>map(Failed::new).orElse(result)) {
      case Failed(var refusal) -> Step.to(new Refused(s.leg(), refusal));
      case Succeeded r ->
          send(s, r).then(sent -> Step.to(new Executed(s.leg(), sent, r.accesses())));
      case MissingMessage r -> send(s, r).then(sent -> Step.to(deliver(s.with(sent), r)));
    };
  }

  /** Executes again with the missing message, if it is there already. */
  private static ParticipantState deliver(Executing s, MissingMessage r) {
    return s.exchange()
        .arrived()
        .find(r.header())
        .<ParticipantState>map(message -> s.with(s.exchange().delivering(message)))
        .orElseGet(() -> new AwaitingMessage(s.leg(), s.exchange(), r.header()));
  }

  /** Sends each version of a message once, however often the leg is executed. */
  private static Step<LegMessages, CircMessage> send(Executing s, SimulationResult result) {
    var exchange = s.exchange();
    var messages = new ArrayList<CircMessage>();
    for (var write : s.exchange().unsent(result)) {
      var earlier = exchange.sentUnder(write.message().header());
      var round = earlier.isPresent() ? exchange.versionOf(earlier.get()).round() + 1 : 0;
      var version = new MessageVersion(round, write.depth());
      messages.add(new CircMessage(s.leg().xt(), write.message(), version));
      exchange = exchange.sending(messages.getLast());
    }
    return new Step<>(exchange, messages);
  }
}
