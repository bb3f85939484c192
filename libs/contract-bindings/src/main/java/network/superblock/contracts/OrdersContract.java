package network.superblock.contracts;

import static network.superblock.contracts.ContractArtifact.ORDERS;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import org.jspecify.annotations.Nullable;

/**
 * Encodes calls of the {@code Orders} contract, which executes orders that users sign with Permit2
 * or open on chain. See docs/apps/orders.md.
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

  /**
   * An order that its user opens with an ordinary transaction, which puts the input in escrow.
   *
   * @param token the input; the zero address stands for ether
   * @param amount how much goes into escrow, including the order's fee
   * @param nonce tells the user's otherwise equal orders apart
   * @param fillDeadline the last block timestamp at which it can be filled, in Unix seconds
   * @param refundFee the part of the amount that goes to whoever refunds the order
   */
  public record OnchainOrder(
      Address token,
      BigInteger amount,
      BigInteger nonce,
      long fillDeadline,
      BigInteger refundFee,
      Order order) {}

  /** The state of an on-chain order. Its other fields are zero if the status is {@code NONE}. */
  public record Escrow(
      Address user, long fillDeadline, Status status, Address token, BigInteger refundFee) {

    /** An on-chain order is filled once or refunded once. */
    public enum Status {
      NONE,
      OPEN,
      FILLED,
      REFUNDED
    }
  }

  /** The event that a user has opened an order. Anybody can emit it, so check the log's address. */
  public record Open(Hash32 orderId, Address user, OnchainOrder order) {

    /** The event's first topic. The order's ID and its user are the other two. */
    public static final Hash32 TOPIC = ORDERS.topic("Open");

    /**
     * Decodes a log that has {@link #TOPIC}.
     *
     * @throws AbiMismatchException if it is malformed, or the order names an impossible chain ID
     */
    public static Open of(ContractLog log) {
      var values = new AbiValues(log);
      return new Open(values.word(), values.address(), onchainOrder(values.nested()));
    }
  }

  /** The event that an order's escrow went back to its user, who got {@code amount}. */
  public record Refunded(
      Hash32 orderId, Address user, Address token, BigInteger amount, BigInteger fee) {

    /** The event's first topic. The order's ID and its user are the other two. */
    public static final Hash32 TOPIC = ORDERS.topic("Refunded");

    /**
     * Decodes a log that has {@link #TOPIC}.
     *
     * @throws AbiMismatchException if it is malformed
     */
    public static Refunded of(ContractLog log) {
      var v = new AbiValues(log);
      return new Refunded(v.word(), v.address(), v.address(), v.integer(), v.integer());
    }
  }

  /** The first topic of {@code OrderExecuted}. The user, the nonce and the app are the others. */
  public static final Hash32 EXECUTED_TOPIC = ORDERS.topic("OrderExecuted");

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

  /** Encodes the call that opens an order. Ether is its value, and a token needs an allowance. */
  public static Bytes open(OnchainOrder order) {
    return ORDERS.call("open", order);
  }

  /** Encodes the call that executes an open order until its deadline. Anybody may send it. */
  public static Bytes fill(Address user, OnchainOrder order) {
    return ORDERS.call("fill", user, order);
  }

  /**
   * Encodes the call that refunds an open order after its deadline. Anybody may send it.
   *
   * @param to gets the refund fee, or everything if the order's user sends the call
   */
  public static Bytes refund(Hash32 orderId, Address to) {
    return ORDERS.call("refund", orderId, to);
  }

  /** Computes the result of {@code orderIdOf} in the contract {@code orders} on a rollup. */
  public static Hash32 orderId(ChainId chain, Address orders, Address user, OnchainOrder order) {
    return Keccak256.hash(Abi.encode(chain, orders, user, order));
  }

  /** Reads the state of an on-chain order. */
  public static ContractCall<Escrow> escrow(Hash32 orderId) {
    return ORDERS.query(
        v -> new Escrow(v.address(), v.number(), status(v.number()), v.address(), v.integer()),
        "escrows",
        orderId);
  }

  /** Reads the executor contract that calls apps for this user's orders. */
  public static ContractCall<Address> executorOf(Address user) {
    return ORDERS.query(AbiValues::address, "executorOf", user);
  }

  /** Encodes the error with which an order reverts if it misses its minimum. */
  public static Bytes receivedTooLittle(BigInteger received, BigInteger atLeast) {
    return Abi.selector("ReceivedTooLittle(uint256,uint256)").concat(Abi.encode(received, atLeast));
  }

  public static boolean isOpen(Bytes input) {
    return ORDERS.isCallOf("open", input);
  }

  public static boolean isServe(Bytes input) {
    return ORDERS.isCallOf("serve", input);
  }

  /** Returns the newest {@code Orders} contract's address, the same on every rollup. */
  public static Address address(Address mailbox) {
    return AppContracts.newest(mailbox).orders();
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

  private static OnchainOrder onchainOrder(AbiValues v) {
    return new OnchainOrder(
        v.address(), v.integer(), v.integer(), v.number(), v.integer(), order(v.nested()));
  }

  private static Order order(AbiValues v) {
    return new Order(
        v.address(),
        v.bytes(),
        v.address(),
        v.chainId(),
        v.address(),
        v.integer(),
        v.address(),
        v.integer(),
        v.flag());
  }

  private static Escrow.Status status(long number) {
    var all = Escrow.Status.values();
    if (number >= all.length) {
      throw new AbiMismatchException("unknown status of an order: " + number);
    }
    return all[(int) number];
  }
}
