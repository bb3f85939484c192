package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ORDERS;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.ContractLog;
import org.jspecify.annotations.Nullable;

/**
 * Encodes calls of the {@code Orders} contract, which executes gasless orders that users sign with
 * Permit2. See docs/apps/orders.md.
 */
public final class OrdersContract {

  /**
   * An order: what to do with a user's tokens, signed as the witness of a Permit2 permit.
   *
   * @param app the contract to call; it may spend the permitted amount less the fee
   * @param data the calldata for {@code app}
   * @param receiver the account whose balance must grow; {@code data} must tell the app to pay it
   * @param receiveChainId the rollup on which that balance must grow; it may be the order's own
   * @param receiveToken the token that the receiver must get; the zero address stands for ether
   * @param receiveAtLeast by how much that balance must grow, in the token's smallest unit; zero
   *     turns the check off
   * @param relayer the account that gets the fee, regardless of who submits the order
   * @param fee the relayer's part of the permitted amount or of the proceeds, in that token's
   *     smallest unit
   * @param feeFromProceeds whether the fee is in {@code receiveToken}. {@code data} must then tell
   *     the app to pay the user's executor, which pays the fee and forwards the rest. Absent means
   *     false
   */
  public record Order(
      Address app,
      Bytes data,
      Address receiver,
      ChainId receiveChainId,
      Address receiveToken,
      BigInteger receiveAtLeast,
      Address relayer,
      BigInteger fee,
      @Nullable Boolean feeFromProceeds) {

    public Order {
      feeFromProceeds = Boolean.TRUE.equals(feeFromProceeds);
    }

    /** Creates an order whose fee is part of the permitted amount. */
    public Order(
        Address app,
        Bytes data,
        Address receiver,
        ChainId receiveChainId,
        Address receiveToken,
        BigInteger receiveAtLeast,
        Address relayer,
        BigInteger fee) {
      this(app, data, receiver, receiveChainId, receiveToken, receiveAtLeast, relayer, fee, false);
    }

    public boolean paysFromProceeds() {
      return Boolean.TRUE.equals(feeFromProceeds);
    }
  }

  /** Caches the contract's address by mailbox, because deriving it hashes the bytecode. */
  private static final Map<Address, Address> BY_MAILBOX = new ConcurrentHashMap<>();

  private OrdersContract() {}

  /**
   * Encodes the call that executes a signed order: it pulls the user's tokens through Permit2 and
   * calls the order's target contract. Anybody may send it.
   *
   * @param approval empty, or the result of {@link Permit2#approval} or {@link Permit2#daiApproval}
   */
  public static Bytes execute(
      Address user, Permit2.Permit permit, Order order, Bytes signature, Bytes approval) {
    return ORDERS.call("execute", user, permit, order, signature, approval);
  }

  /** Reads the executor contract that calls apps for this user's orders. */
  public static ContractCall<Address> executorOf(Address user) {
    return ORDERS.query(AbiValues::address, "executorOf", user);
  }

  public static boolean isServe(Bytes input) {
    return ORDERS.isCallOf("serve", input);
  }

  /** Returns the {@code Orders} contract's address, the same on every rollup of a network. */
  public static Address address(Address mailbox) {
    return BY_MAILBOX.computeIfAbsent(mailbox, it -> Create2Deployer.addressOf(creation(it)));
  }

  /**
   * Encodes the call that executes an order's cross-rollup calls on the receiving rollup, and
   * checks that the receiver got the user's minimum amount.
   */
  public static Bytes serve(ChainId origin, List<ChainId> callers) {
    return ORDERS.call("serve", origin, callers);
  }

  /**
   * Returns the user that an {@code OrderExecuted} names, and empty for other logs. Any contract
   * can emit that event, so check the log's address.
   */
  public static Optional<Address> userOf(ContractLog log) {
    return addressInTopic(1, log);
  }

  /** Returns the contract that an order called, if the log is an {@code OrderExecuted} event. */
  public static Optional<Address> appOf(ContractLog log) {
    return addressInTopic(3, log);
  }

  private static Optional<Address> addressInTopic(int index, ContractLog log) {
    return ORDERS.eventName(log).equals("OrderExecuted") && log.topics().size() == 4
        ? Optional.of(new Address(log.topics().get(index).bytes().slice(12, 32)))
        : Optional.empty();
  }

  static Bytes creation(Address mailbox) {
    return ORDERS.creation(CallRouterContract.address(mailbox));
  }
}
