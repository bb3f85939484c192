package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.time.Instant;
import network.superblock.api.xt.XtQuote;
import network.superblock.contracts.OrdersContract;
import network.superblock.contracts.OrdersContract.Order;
import network.superblock.contracts.Permit2;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import org.jspecify.annotations.Nullable;

/**
 * An order as its user posts it.
 *
 * @param chainId the rollup that holds the tokens
 * @param user the account that owns the tokens and has signed
 * @param permit what the order may take from the user, and until when
 * @param order which app to call, and what the user must get
 * @param signature the user's signature of Permit2's {@code PermitWitnessTransferFrom}, by ECDSA or
 *     ERC-1271; at most 8 KiB together with the order's {@code data}
 * @param approval needed only while the user has not allowed Permit2 to spend the token
 * @param quote from the relayer's quote of such an order; the signature does not cover it. If the
 *     relayer uses it instead of a simulation, it responds once the xT has committed or failed
 * @param spender the version of {@code Orders} that the signed permit names
 */
public record SignedOrder(
    ChainId chainId,
    Address user,
    Permit2.Permit permit,
    Order order,
    Bytes signature,
    @Nullable Approval approval,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable XtQuote quote,
    Address spender) {

  /** Limits an order's size, because an OP rollup's L1 data fee is not bounded by the gas limit. */
  public static final int MAX_BYTES = 8 << 10;

  private static final BigInteger LAST_SECOND = BigInteger.valueOf(Instant.MAX.getEpochSecond());

  /**
   * A token's own permit, which lets Permit2 spend it. Several orders may share one permit.
   *
   * @param value the allowance, in the token's smallest unit
   * @param deadline until when this signature is valid, in Unix seconds
   * @param signature 65 bytes: r, s and v
   * @param daiNonce only for a permit like DAI's: the nonce that was signed. Such a permit allows
   *     any amount, whatever {@code value} says
   */
  public record Approval(
      BigInteger value, BigInteger deadline, Bytes signature, @Nullable BigInteger daiNonce) {
    public Approval {
      require("value", value);
      require("deadline", deadline);
      require("signature", signature);
      if (signature.size() != 65) {
        throw new IllegalArgumentException("the signature must have 65 bytes");
      }
      if (daiNonce != null) {
        require("daiNonce", daiNonce);
      }
    }

    private Bytes callFor(Address user) {
      return daiNonce == null
          ? Permit2.approval(user, value, deadline, signature)
          : Permit2.daiApproval(user, daiNonce, deadline, signature);
    }
  }

  public SignedOrder {
    require("chainId", chainId);
    require("user", user);
    require("permit", permit);
    require("permit.permitted", permit.permitted());
    require("permit.permitted.token", permit.permitted().token());
    require("permit.permitted.amount", permit.permitted().amount());
    require("permit.nonce", permit.nonce());
    require("permit.deadline", permit.deadline());
    require("order", order);
    require("order.app", order.app());
    require("order.data", order.data());
    require("order.receiver", order.receiver());
    require("order.receiveChainId", order.receiveChainId());
    require("order.receiveToken", order.receiveToken());
    require("order.receiveAtLeast", order.receiveAtLeast());
    require("order.relayer", order.relayer());
    require("order.fee", order.fee());
    require("signature", signature);
    require("spender", spender);
    if (order.data().size() + signature.size() > MAX_BYTES) {
      throw new IllegalArgumentException(
          "data and signature may have " + MAX_BYTES + " bytes together");
    }
  }

  /** Creates an order without a quote. */
  public SignedOrder(
      ChainId chainId,
      Address user,
      Permit2.Permit permit,
      Order order,
      Bytes signature,
      @Nullable Approval approval,
      Address spender) {
    this(chainId, user, permit, order, signature, approval, null, spender);
  }

  /** Returns the same order with the {@link OrderQuote#quote quote} of its shape, or with none. */
  public SignedOrder withQuote(@Nullable XtQuote other) {
    return new SignedOrder(chainId, user, permit, order, signature, approval, other, spender);
  }

  /** Returns the same order for this version of {@code Orders}. */
  public SignedOrder withSpender(Address other) {
    return new SignedOrder(chainId, user, permit, order, signature, approval, quote, other);
  }

  /** Returns the calldata of the {@code Orders.execute} call that runs this order. */
  public Bytes execution() {
    return OrdersContract.execute(
        user, permit, order, signature, approval == null ? Bytes.EMPTY : approval.callFor(user));
  }

  /** Returns the order's id. It covers the signature, so a forgery cannot share a real id. */
  public Hash32 id() {
    var withoutApproval = OrdersContract.execute(user, permit, order, signature, Bytes.EMPTY);
    return Keccak256.hash(AbiWord.of(chainId.value()).bytes().concat(withoutApproval));
  }

  /** Returns the token in which the order pays the relayer. */
  public Address feeToken() {
    return order.paysFromProceeds() ? order.receiveToken() : permit.permitted().token();
  }

  public Instant deadline() {
    return Instant.ofEpochSecond(permit.deadline().min(LAST_SECOND).longValueExact());
  }

  /** Throws if a field of a JSON request is missing, or a number does not fit a uint256. */
  static void require(String field, @Nullable Object value) {
    if (value == null) {
      throw new IllegalArgumentException(field + " is missing or null");
    }
    if (value instanceof BigInteger number && (number.signum() < 0 || number.bitLength() > 256)) {
      throw new IllegalArgumentException(field + " must fit a uint256");
    }
  }
}
