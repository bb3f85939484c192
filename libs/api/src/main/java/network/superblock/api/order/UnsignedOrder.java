package network.superblock.api.order;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import org.jspecify.annotations.Nullable;

/**
 * A request for the relayer's quote of an order.
 *
 * @param chainId the rollup that holds the tokens
 * @param user the account that owns the tokens, and will sign or open the order
 * @param token the token that the order spends, and in which it pays the fee unless {@code
 *     proceedsToken} is set. The zero address stands for ether, which only an on-chain order can
 *     spend
 * @param amount what the app may take, in the token's smallest unit; the fee comes on top
 * @param app the contract to call
 * @param data the calldata for {@code app}
 * @param signatureGas what a smart wallet needs to check its signature, up to 3,000,000 gas; absent
 *     for an ordinary signature
 * @param proceedsToken the token that the app pays to the user's executor, if the fee is to come
 *     from it; the zero address stands for ether
 * @param spender the version of {@code Orders} that will run the order
 * @param onchain true if the user will open the order with a transaction instead of signing it
 * @param receive the minimum that the order will state. The quote fails if the order would miss it
 *     now, so leave it out for a limit order
 */
public record UnsignedOrder(
    ChainId chainId,
    Address user,
    Address token,
    BigInteger amount,
    Address app,
    Bytes data,
    @Nullable Long signatureGas,
    @Nullable Address proceedsToken,
    Address spender,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean onchain,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Minimum receive) {

  /**
   * The least that an order must pay its receiver.
   *
   * @param chainId the rollup on which the receiver's balance must grow
   * @param token the token that the receiver must get; the zero address stands for ether
   * @param receiver the account whose balance must grow
   * @param atLeast by how much, in the token's smallest unit; zero turns the check off
   */
  public record Minimum(ChainId chainId, Address token, Address receiver, BigInteger atLeast) {

    public Minimum {
      SignedOrder.require("receive.chainId", chainId);
      SignedOrder.require("receive.token", token);
      SignedOrder.require("receive.receiver", receiver);
      SignedOrder.require("receive.atLeast", atLeast);
    }
  }

  private static final int MAX_DATA = SignedOrder.MAX_BYTES - 65;
  private static final long MAX_SIGNATURE_GAS = 3_000_000;

  public UnsignedOrder {
    SignedOrder.require("chainId", chainId);
    SignedOrder.require("user", user);
    SignedOrder.require("token", token);
    SignedOrder.require("amount", amount);
    SignedOrder.require("app", app);
    SignedOrder.require("data", data);
    SignedOrder.require("spender", spender);
    if (data.size() > MAX_DATA) {
      throw new IllegalArgumentException("data may have " + MAX_DATA + " bytes");
    }
    if (signatureGas != null && (signatureGas < 0 || signatureGas > MAX_SIGNATURE_GAS)) {
      throw new IllegalArgumentException("signatureGas must be from 0 to " + MAX_SIGNATURE_GAS);
    }
    if (receive != null
        && proceedsToken != null
        && !(receive.chainId().equals(chainId) && receive.token().equals(proceedsToken))) {
      throw new IllegalArgumentException(
          "receive must name the order's own rollup and proceedsToken, which pays the fee");
    }
  }

  /** Creates a request for an order with an ordinary signature and a fee on top of its amount. */
  public UnsignedOrder(
      ChainId chainId,
      Address user,
      Address token,
      BigInteger amount,
      Address app,
      Bytes data,
      Address spender) {
    this(chainId, user, token, amount, app, data, null, null, spender, null, null);
  }

  /** Returns the same request for this version of {@code Orders}. */
  public UnsignedOrder withSpender(Address other) {
    return new UnsignedOrder(
        chainId,
        user,
        token,
        amount,
        app,
        data,
        signatureGas,
        proceedsToken,
        other,
        onchain,
        receive);
  }

  /** Returns the same request for an order that the user will open on chain. */
  public UnsignedOrder asOnchain() {
    return new UnsignedOrder(
        chainId,
        user,
        token,
        amount,
        app,
        data,
        signatureGas,
        proceedsToken,
        spender,
        true,
        receive);
  }

  /** Returns the same request for an order with this minimum. */
  public UnsignedOrder withReceive(Minimum minimum) {
    return new UnsignedOrder(
        chainId,
        user,
        token,
        amount,
        app,
        data,
        signatureGas,
        proceedsToken,
        spender,
        onchain,
        minimum);
  }

  /** Returns whether the user will open the order on chain. */
  public boolean opensOnchain() {
    return Boolean.TRUE.equals(onchain);
  }

  /** Returns the token in which the order would pay the relayer. */
  public Address feeToken() {
    return proceedsToken == null ? token : proceedsToken;
  }
}
