package network.superblock.service.simulation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.BundleRound;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.queue.RequestLimits;
import network.superblock.protocol.scp.LegBudget;

/**
 * A request to simulate a leg once, without changing state. The leg has either signed transactions
 * or unsigned calls. The response is a {@link SimulatedLeg}.
 *
 * @param transactions the leg's signed transactions, in order
 * @param calls the leg's unsigned calls, in order
 */
public record SimulateLegRequest(
    Round round, AnnouncedBlock block, List<Bytes> transactions, List<Call> calls) {

  /**
   * An unsigned transaction to simulate. It runs with its sender's next nonce and pays no gas fee,
   * but the sender's balance must cover the ether that it transfers.
   *
   * @param to empty if the call creates a contract
   * @param gasLimit 0 lets the call use all the gas that the leg has left
   * @param authorizations they apply whatever their nonces are, because a simulation does not see
   *     the pending transactions that those may follow
   */
  public record Call(
      Address from,
      Optional<Address> to,
      Wei value,
      Bytes data,
      long gasLimit,
      List<Authorization> authorizations) {
    public Call {
      if (gasLimit < 0 || value.amount().bitLength() > 256) {
        throw new IllegalArgumentException("a call's gas limit or value is out of range");
      }
      authorizations = List.copyOf(authorizations);
    }

    /** Creates a call without EIP-7702 authorizations. */
    public Call(Address from, Optional<Address> to, Wei value, Bytes data, long gasLimit) {
      this(from, to, value, data, gasLimit, List.of());
    }

    /** Returns the call that a signed transaction makes, with another gas limit. */
    public static Call of(SignedTransaction signed, long gasLimit) {
      var body = signed.body();
      return new Call(
          signed.sender(),
          body.recipient(),
          body.value(),
          body.data(),
          gasLimit,
          body.authorizations());
    }
  }

  /** The JSON-RPC method through which the queue simulates a leg on a sequencer. */
  public static final String METHOD = "superblock_simulateTransactions";

  public SimulateLegRequest {
    transactions = List.copyOf(transactions);

    calls = List.copyOf(calls);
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
    var authorizations = calls.stream().mapToLong(call -> call.authorizations().size()).sum();
    if (authorizations * Authorization.GAS > LegBudget.GAS_LIMITS) {
      throw new IllegalArgumentException("a leg's gas cannot pay for so many authorizations");
    }
  }

  /** Creates a request to simulate a leg of signed transactions. */
  public static SimulateLegRequest signed(Round round, AnnouncedBlock block, List<Bytes> leg) {
    return new SimulateLegRequest(round, block, leg, List.of());
  }

  /**
   * Creates a request to simulate and trace one leg in isolation, without the effects of the
   * rollup's draft block or of the bundle's other legs.
   */
  public static SimulateLegRequest alone(BundleRound bundle, BundleRound.SignedLeg leg) {
    var round = new Round(bundle.chain(), leg.partners(), leg.inbox(), true);
    return signed(round, bundle.block(), leg.transactions());
  }

  /** Creates a request to simulate a leg of unsigned calls. */
  public static SimulateLegRequest unsigned(Round round, AnnouncedBlock block, List<Call> leg) {
    return new SimulateLegRequest(round, block, List.of(), leg);
  }

  /** Returns the number of signed transactions or unsigned calls in the leg to simulate. */
  public int size() {
    return transactions.size() + calls.size();
  }
}
