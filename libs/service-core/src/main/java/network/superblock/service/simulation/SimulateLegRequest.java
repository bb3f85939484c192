package network.superblock.service.simulation;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.queue.RequestLimits;

/**
 * Asks a sequencer to deliver messages and try a leg, without keeping the result.
 *
 * @param transactions the leg's signed transactions, in order
 * @param inbox the messages to put before them, in order
 */
public record SimulateLegRequest(List<Bytes> transactions, List<MailboxMessage> inbox) {

  public static final String METHOD = "superblock_simulateTransactions";

  /** A leg may get at most this many messages. */
  public static final int MAX_MESSAGES = 256;

  public SimulateLegRequest {
    transactions = List.copyOf(transactions);
    inbox = List.copyOf(inbox);
    if (transactions.isEmpty() || transactions.size() > RequestLimits.MAX_TRANSACTIONS_PER_CHAIN) {
      throw new IllegalArgumentException(
          "a leg has 1 to %d transactions, not %d"
              .formatted(RequestLimits.MAX_TRANSACTIONS_PER_CHAIN, transactions.size()));
    }
    if (transactions.stream().mapToLong(Bytes::size).sum() > RequestLimits.MAX_BYTES) {
      throw new IllegalArgumentException(
          "a leg has at most " + RequestLimits.MAX_BYTES + " bytes of transactions");
    }
    if (inbox.size() > MAX_MESSAGES) {
      throw new IllegalArgumentException("at most " + MAX_MESSAGES + " messages are put");
    }
  }
}
