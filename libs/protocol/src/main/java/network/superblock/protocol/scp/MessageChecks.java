package network.superblock.protocol.scp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.EXECUTION_FAILED;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.LABEL_NOT_UTF8;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.OVER_BUDGET;
import static network.superblock.protocol.message.vote.VoteRefusal.Cause.WRITE_TO_NON_PARTICIPANT;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;

/** Validates a leg's mailbox writes and reads, for the planner and for sequencers. */
public final class MessageChecks {

  /** The start of the error message for a leg whose mailbox messages vary between executions. */
  public static final String MUST_REPEAT =
      "a leg must write and read the same messages each time it runs, so build them from its"
          + " arguments and read them in calls that do not revert; ";

  /**
   * The start of the error message for a transaction that succeeds despite a failed mailbox call.
   */
  public static final String CAUGHT = "a contract catches the failure of a cross-rollup call";

  /** The start of the error message for a leg that pays an account which can never spend it. */
  public static final String LOST_PAYMENT = "a payment would be lost";

  /** The start of the error message for a leg that pays more accounts than the queue checks. */
  public static final String UNCHECKED_PAYMENT = "a payment cannot be checked";

  /** The start of the error message for a transaction that succeeds despite too little gas. */
  public static final String LACKS_GAS = "a transaction's gas limit is too low";

  private MessageChecks() {}

  /** Refuses a leg whose messages cannot reach its {@code peers}, the xT's other rollups. */
  public static Optional<VoteRefusal> checkWrites(
      ChainId chain, Set<ChainId> peers, List<MailboxMessage> written) {
    return checkSize(written)
        .or(() -> checkDuplicates(written))
        .or(() ->
            written.stream()
                .flatMap(message -> checkWrite(chain, peers, message.header()).stream())
                .findFirst());
  }

  /**
   * Rejects a leg whose mailbox messages to one rollup exceed the size limits, because that rollup
   * would have to read all of them.
   */
  private static Optional<VoteRefusal> checkSize(List<MailboxMessage> written) {
    var byPeer = written.stream().collect(groupingBy(message -> message.header().destination()));
    return byPeer.values().stream().allMatch(InboxLimits::allow)
        ? Optional.empty()
        : refusal(OVER_BUDGET, "it writes too much: " + InboxLimits.TEXT);
  }

  /**
   * Rejects a leg that writes two mailbox messages with the same header. The mailbox forbids that,
   * but a failed leg reports its writes in revert data, which a contract can forge.
   */
  private static Optional<VoteRefusal> checkDuplicates(List<MailboxMessage> written) {
    var headers = new HashSet<MailboxHeader>();
    for (var message : written) {
      if (!headers.add(message.header())) {
        return refusal(EXECUTION_FAILED, "it writes " + message.header().text() + " twice");
      }
    }
    return Optional.empty();
  }

  private static Optional<VoteRefusal> checkWrite(
      ChainId chain, Set<ChainId> peers, MailboxHeader header) {
    if (!header.source().equals(chain)) {
      return refusal(EXECUTION_FAILED, "it cannot write " + header.text());
    }
    if (!peers.contains(header.destination())) {
      return refusal(WRITE_TO_NON_PARTICIPANT, "it writes " + header.text());
    }
    return isUtf8(header.label())
        ? Optional.empty()
        : refusal(LABEL_NOT_UTF8, "it writes " + header.text());
  }

  /** Rejects a leg that read a mailbox message that the coordinator did not deliver for it. */
  public static Optional<VoteRefusal> checkReads(
      List<MailboxMessage> delivered, List<MailboxMessage> consumed) {
    return consumed.stream()
        .filter(message -> !delivered.contains(message))
        .findFirst()
        .flatMap(it -> refusal(EXECUTION_FAILED, it.header().text() + " was not delivered for it"));
  }

  /** Rejects a leg that waits for a message that cannot arrive or was already delivered. */
  public static Optional<VoteRefusal> checkMissingMessage(
      ChainId chain, Set<ChainId> peers, List<MailboxMessage> delivered, MailboxHeader header) {
    if (!header.destination().equals(chain) || !peers.contains(header.source())) {
      return missingMessageRefusal(
          EXECUTION_FAILED, header, ", which no other participant can send");
    }
    if (!isUtf8(header.label())) {
      return missingMessageRefusal(LABEL_NOT_UTF8, header, "");
    }
    // Reject a leg that claims to wait for a message that it has already received. Otherwise a
    // malicious contract could make the simulation repeat forever.
    return delivered.stream().anyMatch(message -> message.header().equals(header))
        ? missingMessageRefusal(EXECUTION_FAILED, header, " although that was delivered")
        : Optional.empty();
  }

  private static boolean isUtf8(Bytes label) {
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(label.toArray()));
      return true;
    } catch (CharacterCodingException _) {
      return false;
    }
  }

  public static Optional<VoteRefusal> refusal(VoteRefusal.Cause cause, String detail) {
    return Optional.of(new VoteRefusal(cause, detail));
  }

  private static Optional<VoteRefusal> missingMessageRefusal(
      VoteRefusal.Cause cause, MailboxHeader header, String remark) {
    return refusal(cause, "it requests " + header.text() + remark)
        .map(refusal -> refusal.withMissingMessage(header));
  }
}
