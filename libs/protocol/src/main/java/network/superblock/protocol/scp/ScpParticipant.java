package network.superblock.protocol.scp;

import java.util.List;
import network.superblock.protocol.Step;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.CircMessage;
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

  /** Takes a peer's message, and delivers it if the leg waits for it. */
  public static Running receive(Running s, MailboxMessage message) {
    if (!s.leg().expects(message.header())) {
      return s;
    }
    if (!(s instanceof AwaitingMessage waiting && waiting.awaits(message))) {
      return s.with(s.exchange().keeping(message));
    }
    // If the message is too large, the leg misses it once more and is then refused.
    var exchange = s.exchange();
    return new Executing(
        s.leg(),
        exchange.hasRoomFor(message) ? exchange.delivering(message) : exchange.keeping(message));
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
    var objection = LegChecks.to(s, result, isUndisturbed).<SimulationResult>map(Failed::new);
    return switch (objection.orElse(result)) {
      case Failed(var refusal) -> Step.to(new Refused(s.leg(), refusal));
      case Succeeded r ->
          send(s, r.written()).then(sent -> Step.to(new Executed(s.leg(), sent, r.accesses())));
      case MissingMessage r -> send(s, r.written()).then(sent -> Step.to(deliver(s.with(sent), r)));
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

  /** Sends each written message once, however often the leg is executed. */
  private static Step<LegMessages, CircMessage> send(Executing s, List<MailboxMessage> written) {
    var unsent = s.exchange().unsent(written);
    var messages = unsent.stream().map(message -> new CircMessage(s.leg().xt(), message)).toList();
    return new Step<>(s.exchange().sending(unsent), messages);
  }
}
