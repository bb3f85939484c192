package network.superblock.protocol.mailbox;

import java.util.List;

/**
 * Limits the messages that one leg may receive. Within these limits {@code begin} always fits the
 * mailbox contract, the 128 KiB of a transaction and its 2^24 gas (EIP-7825). So a user cannot make
 * it fail. See docs/spec/mailbox.md, "The mailbox".
 */
public final class InboxLimits {

  /**
   * The maximum number of messages per leg. Each may cost the planner another simulation, and all
   * reads must fit the leg's gas budget.
   */
  public static final int MAX_MESSAGES = 32;

  /** The maximum total size of the labels and data of a leg's incoming messages. */
  public static final int MAX_BYTES = 22_000;

  /** Describes the inbox limits, for error messages. */
  public static final String TEXT =
      "a leg receives at most %d messages, with %d bytes of labels and data in all"
          .formatted(MAX_MESSAGES, MAX_BYTES);

  private InboxLimits() {}

  /** Returns true if the messages are within the limits for one leg. */
  public static boolean allow(List<MailboxMessage> messages) {
    return messages.size() <= MAX_MESSAGES
        && messages.stream().mapToLong(MailboxMessage::size).sum() <= MAX_BYTES;
  }
}
