package network.superblock.service.simulation;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.InboxLimits;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.queue.RequestLimits;

/**
 * Asks a sequencer to deliver messages and try a leg, without keeping the result. The leg has
 * either signed transactions or unsigned calls. The answer is a {@link SimulatedLeg}.
 *
 * @param transactions the leg's signed transactions, in order
 * @param calls the leg's unsigned calls, in order
 * @param partners the xT's other rollups, which change the leg's gas and the tips that it owes
 * @param inbox the messages to put before them, in order
 * @param block the block of an earlier answer. The leg runs in it again if the sequencer still
 *     knows it, and otherwise in the next block
 */
public record SimulateLegRequest(
    List<Bytes> transactions,
    List<Call> calls,
    SortedSet<ChainId> partners,
    List<MailboxMessage> inbox,
    Optional<SimulatedLeg.NextBlock> block) {

  /**
   * A transaction that nobody has signed yet. It runs with its sender's next nonce and pays no fee,
   * but the sender must own the value.
   *
   * @param to empty if the call creates a contract
   * @param gasLimit 0 lets the call use what is left of the leg's budget
   */
  public record Call(Address from, Optional<Address> to, Wei value, Bytes data, long gasLimit) {
    public Call {
      if (gasLimit < 0 || value.amount().bitLength() > 256) {
        throw new IllegalArgumentException("a call's gas limit or value is out of range");
      }
    }
  }

  public static final String METHOD = "superblock_simulateTransactions";

  public SimulateLegRequest {
    transactions = List.copyOf(transactions);
    inbox = List.copyOf(inbox);
    calls = List.copyOf(calls);
    partners = Collections.unmodifiableSortedSet(new TreeSet<>(partners));
    if (partners.size() >= RequestLimits.MAX_CHAINS) {
      throw new IllegalArgumentException(
          "an xT has at most " + RequestLimits.MAX_CHAINS + " chains");
    }
    if (!transactions.isEmpty() && !calls.isEmpty()) {
      throw new IllegalArgumentException("a leg has either transactions or calls");
    }
    var count = transactions.size() + calls.size();
    if (count == 0 || count > RequestLimits.MAX_TRANSACTIONS_PER_CHAIN) {
      throw new IllegalArgumentException(
          "a leg has 1 to %d transactions, not %d"
              .formatted(RequestLimits.MAX_TRANSACTIONS_PER_CHAIN, count));
    }
    var contents = Stream.concat(transactions.stream(), calls.stream().map(Call::data));
    if (contents.mapToLong(Bytes::size).sum() > RequestLimits.MAX_BYTES) {
      throw new IllegalArgumentException(
          "a leg has at most " + RequestLimits.MAX_BYTES + " bytes of transactions");
    }
    if (!InboxLimits.allow(inbox)) {
      throw new IllegalArgumentException(InboxLimits.TEXT);
    }
  }

  /** Asks about a leg of signed transactions. */
  public SimulateLegRequest(List<Bytes> transactions, List<MailboxMessage> inbox) {
    this(transactions, List.of(), new TreeSet<>(), inbox, Optional.empty());
  }

  /** Asks about a leg of unsigned calls. */
  public static SimulateLegRequest unsigned(List<Call> calls, List<MailboxMessage> inbox) {
    return new SimulateLegRequest(List.of(), calls, new TreeSet<>(), inbox, Optional.empty());
  }

  /** Asks about the same leg in an xT with these other rollups. */
  public SimulateLegRequest with(Set<ChainId> others) {
    return new SimulateLegRequest(transactions, calls, new TreeSet<>(others), inbox, block);
  }

  /** Asks for the block of an earlier answer, so that both runs start from the same state. */
  public SimulateLegRequest inBlockOf(SimulatedLeg earlier) {
    return new SimulateLegRequest(
        transactions, calls, partners, inbox, Optional.of(earlier.block()));
  }
}
