package network.superblock.protocol.mailbox;

import java.util.List;

/**
 * Limits the mailbox messages that one leg may receive, so that the transaction that delivers them
 * always fits the mailbox's capacity, 128 KiB and 2^24 gas (EIP-7825). See docs/spec/mailbox.md,
 * "The mailbox".
 */
public final class InboxLimits {

  /**
   * The maximum number of mailbox messages that a leg may receive. The limit bounds the queue's
   * simulation rounds, and the gas that the leg needs to read its messages.
   */
  public static final int MAX_MESSAGES = 32;

  /** The maximum total size of the labels and data of a leg's incoming messages. */
  public static final int MAX_BYTES = 22_000;

  /** Describes the limits on a leg's incoming mailbox messages, for use in errors. */
  public static final String TEXT =
      "a leg receives at most %d messages, with %d bytes of labels and data in all"
          .formatted(MAX_MESSAGES, MAX_BYTES);

  private InboxLimits() {}

  /** Returns whether a leg's incoming mailbox messages are within the count and size limits. */
  public static boolean allow(List<MailboxMessage> messages) {
    return messages.size() <= MAX_MESSAGES
        && messages.stream().mapToLong(MailboxMessage::size).sum() <= MAX_BYTES;
  }
}
