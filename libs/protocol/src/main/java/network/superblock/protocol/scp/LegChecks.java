package network.superblock.protocol.scp;

import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.HEAD_MOVED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.scp.MessageChecks.MUST_REPEAT;
import static network.superblock.protocol.scp.MessageChecks.miss;
import static network.superblock.protocol.scp.MessageChecks.refusal;
import static network.superblock.protocol.scp.MessageChecks.toSize;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.MessageVersion;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.scp.ParticipantState.Executing;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;

/** Finds the reasons why a leg cannot commit. See docs/protocol.md, "Executing a leg". */
final class LegChecks {

  private LegChecks() {}

  /**
   * Returns the refusal that {@code result} forces on a leg whose messages must not change.
   *
   * @param isUndisturbed whether all executions of the leg have started from the same state
   */
  static Optional<VoteRefusal> to(Executing s, SimulationResult result, boolean isUndisturbed) {
    var isOwnFault = isUndisturbed && !(result instanceof Failed);
    return to(s, result, 0).map(why -> isOwnFault ? withoutExcuse(why) : why);
  }

  /** Only the leg itself can have changed its messages, and it would do so in every attempt. */
  private static VoteRefusal withoutExcuse(VoteRefusal why) {
    return why.cause() == HEAD_MOVED
        ? new VoteRefusal(EXECUTION_FAILED, MUST_REPEAT + why.detail())
        : why;
  }

  /** Returns the refusal that {@code result} forces if a message has rounds up to {@code last}. */
  static Optional<VoteRefusal> to(Executing s, SimulationResult result, int last) {
    return switch (result) {
      case Failed failed -> Optional.of(failed.refusal());
      case Succeeded succeeded ->
          toWrites(s, succeeded.written())
              .or(() -> toChanges(s.exchange(), result, last))
              .or(() -> toSilence(s.exchange(), succeeded.written()))
              .or(() -> toReads(s.exchange(), succeeded.consumed()));
      case MissingMessage missing ->
          toWrites(s, missing.written())
              .or(() -> toChanges(s.exchange(), result, last))
              .or(() -> toPileUp(s.exchange(), missing.written()))
              .or(() -> toMiss(s, missing.header()));
    };
  }

  private static Optional<VoteRefusal> toWrites(Executing s, List<MailboxMessage> written) {
    return MessageChecks.toWrites(s.leg().chain(), s.leg().peers(), written);
  }

  /**
   * In the end the leg must write all that it has sent. So a peer need not keep more than one
   * execution may write.
   */
  private static Optional<VoteRefusal> toPileUp(
      LegMessages exchange, List<MailboxMessage> written) {
    var latest = new LinkedHashMap<MailboxHeader, MailboxMessage>();
    Stream.concat(exchange.sent().stream(), written.stream())
        .forEach(message -> latest.put(message.header(), message));
    return toSize(List.copyOf(latest.values())).flatMap(_ -> toSilence(exchange, written));
  }

  /** Refuses a leg that would need another version of a message that may not change any more. */
  private static Optional<VoteRefusal> toChanges(
      LegMessages exchange, SimulationResult result, int last) {
    for (var write : exchange.unsent(result)) {
      var header = write.message().header();
      // A depth that stopped growing would hide a cycle. Only a lying peer can push it this far.
      if (write.depth() > MessageVersion.MAX_DEPTH) {
        return refusal(OVER_BUDGET, header.text() + " follows too many other messages");
      }
      var sent = exchange.sentUnder(header).filter(it -> exchange.versionOf(it).round() >= last);
      if (sent.isPresent()) {
        return refusal(
            HEAD_MOVED,
            header.text()
                + (sent.get().equals(write.message())
                    ? " was sent before a message that the leg now reads first"
                    : " was sent with other data"));
      }
    }
    return Optional.empty();
  }

  /** Refuses a leg that no longer writes a message that was sent: a peer may have consumed it. */
  private static Optional<VoteRefusal> toSilence(
      LegMessages exchange, List<MailboxMessage> written) {
    return exchange.sent().stream()
        .filter(sent -> written.stream().noneMatch(each -> each.header().equals(sent.header())))
        .findFirst()
        .flatMap(sent -> refusal(HEAD_MOVED, "it no longer writes " + sent.header().text()));
  }

  /**
   * Refuses a leg that does not read exactly its delivered messages. No digest would cover a
   * message that an earlier xT left in the mailbox, or one that stays unread.
   */
  private static Optional<VoteRefusal> toReads(
      LegMessages exchange, List<MailboxMessage> consumed) {
    return MessageChecks.toReads(exchange.delivered(), consumed)
        .or(() ->
            exchange.delivered().stream()
                .filter(message -> !consumed.contains(message))
                .findFirst()
                .flatMap(it -> refusal(HEAD_MOVED, "it no longer reads " + it.header().text())));
  }

  private static Optional<VoteRefusal> toMiss(Executing s, MailboxHeader header) {
    var exchange = s.exchange();
    var wanted = exchange.arrived().find(header).orElse(new MailboxMessage(header, Bytes.EMPTY));
    return MessageChecks.toMiss(s.leg().chain(), s.leg().peers(), exchange.delivered(), header)
        .or(() ->
            exchange.hasRoomFor(wanted)
                ? Optional.empty()
                : miss(OVER_BUDGET, header, ", but " + InboxLimits.TEXT));
  }
}
