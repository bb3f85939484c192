package network.superblock.protocol.mailbox;

import java.util.List;

/**
 * Limits the messages that one leg may receive. Within these limits {@code begin} always fits the
 * mailbox contract, the 128 KiB of a transaction and its 2^24 gas (EIP-7825). So a user cannot make
 * it fail. See docs/spec/mailbox.md, "The mailbox".
 */
public final class InboxLimits {

  /** Each message may cost the planner a round, and all reads must fit a leg's budget of gas. */
  public static final int MAX_MESSAGES = 32;

  /** The most bytes that the labels and the data of all messages may have together. */
  public static final int MAX_BYTES = 22_000;

  /** States the limits in a clause, for refusals. */
  public static final String TEXT =
      "a leg receives at most %d messages, with %d bytes of labels and data in all"
          .formatted(MAX_MESSAGES, MAX_BYTES);

  private InboxLimits() {}

  /** Says whether one {@code begin} may deliver all these messages. */
  public static boolean allow(List<MailboxMessage> messages) {
    return messages.size() <= MAX_MESSAGES
        && messages.stream().mapToLong(MailboxMessage::size).sum() <= MAX_BYTES;
  }
}
