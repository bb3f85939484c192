package network.superblock.api.xt;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.math.BigInteger;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.transaction.Authorization;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBinding;
import network.superblock.protocol.scp.LegBudget;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an xT that a user wants prepared for signing.
 *
 * @param legs one for each rollup, with at most 64 calls and authorizations in all
 * @param deadline the latest timestamp of a block that may hold the xT, in Unix seconds and at most
 *     an hour away; absent for ten minutes from now, or for 30 seconds if {@code quote} is reused
 * @param serveFrom the sender of the legs that the queue adds to execute cross-rollup calls on
 *     their destination rollups; absent to have none added
 * @param quote from an earlier response. If the calls have its shape, they are not simulated
 */
public record UnsignedXt(
    List<UnsignedLeg> legs,
    @Nullable Long deadline,
    @Nullable Address serveFrom,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable XtQuote quote) {

  /**
   * The maximum number of calls and authorizations in a request for an unsigned xT. It bounds the
   * load on sequencers, because the signer of each may cost two JSON-RPC requests.
   */
  static final int MAX_CALLS = 64;

  /** JavaScript's largest safe integer. */
  public static final long MAX_NUMBER = (1L << 53) - 1;

  /**
   * The unsigned calls of one leg of an xT.
   *
   * @param calls in the order in which they run; each becomes one transaction
   */
  public record UnsignedLeg(ChainId chainId, List<UnsignedCall> calls) {
    public UnsignedLeg {
      require(chainId, "chainId");
      require(calls, "calls");
      calls.forEach(call -> require(call, "calls"));
    }
  }

  /**
   * An unsigned call that becomes one transaction of an xT. Only {@code from} is required.
   *
   * @param from the account that will sign the transaction
   * @param to the account to call; absent to create a contract
   * @param value the ether to send, in wei, in decimal or 0x-hex; absent for none
   * @param data the calldata, or the creation code of a contract; absent for none
   * @param gas the gas limit including 6,200 for the binding, from 27,200 to 4,500,000; absent to
   *     have it estimated
   * @param nonce absent for the sender's next free one
   * @param maxPriorityFeePerGas the lowest tip, in wei per gas; the response has a higher one if
   *     the rollup's costs demand it. If absent, it is the lowest that any call of the xT names
   * @param authorizationList the EIP-7702 authorizations that the transaction applies before its
   *     call; absent for none
   */
  public record UnsignedCall(
      Address from,
      @Nullable Address to,
      @Nullable String value,
      @Nullable Bytes data,
      @Nullable Long gas,
      @Nullable Long nonce,
      @Nullable Long maxPriorityFeePerGas,
      @JsonInclude(JsonInclude.Include.NON_EMPTY)
          @Nullable List<SignedAuthorization> authorizationList) {

    public UnsignedCall {
      require(from, "from");
      if (amount(value).amount().signum() > 0 && to == null && (data == null || data.isEmpty())) {
        throw new IllegalArgumentException(
            "to is missing, so the value would be locked in a new contract without code");
      }
      requireRange(gas, 21_000 + XtBinding.ENTRY_GAS, LegBudget.GAS_LIMITS, "gas");
      requireRange(nonce, 0, MAX_NUMBER, "nonce");
      requireRange(maxPriorityFeePerGas, 0, MAX_NUMBER / 2, "maxPriorityFeePerGas");
      if (authorizationList != null && !authorizationList.isEmpty()) {
        authorizationList.forEach(entry -> require(entry, "authorizationList"));
        if (to == null) {
          throw new IllegalArgumentException(
              "to is missing, and a transaction with an authorization cannot create a contract");
        }
      }
    }

    /** Creates a call without EIP-7702 authorizations. */
    public UnsignedCall(
        Address from,
        @Nullable Address to,
        @Nullable String value,
        @Nullable Bytes data,
        @Nullable Long gas,
        @Nullable Long nonce,
        @Nullable Long maxPriorityFeePerGas) {
      this(from, to, value, data, gas, nonce, maxPriorityFeePerGas, null);
    }

    /** Creates a call without ether, whose gas limit, nonce and fees the queue will fill in. */
    public static UnsignedCall of(Address from, Address to, Bytes data) {
      return new UnsignedCall(from, to, null, data, null, null, null);
    }

    /** Returns the same call with this amount of ether. */
    public UnsignedCall withValue(Wei ether) {
      var wei = ether.amount().toString();
      return new UnsignedCall(
          from, to, wei, data, gas, nonce, maxPriorityFeePerGas, authorizationList);
    }

    /** Returns the ether that the call sends, or zero if {@link #value} is absent. */
    public Wei wei() {
      return amount(value);
    }

    /** Returns the calldata, or empty bytes if the call has none. */
    public Bytes input() {
      return requireNonNullElse(data, Bytes.EMPTY);
    }

    /** Returns the same call with these EIP-7702 authorizations. */
    public UnsignedCall withAuthorizations(List<Authorization> entries) {
      var list = entries.stream().map(SignedAuthorization::of).toList();
      return new UnsignedCall(
          from, to, value, data, gas, nonce, maxPriorityFeePerGas, list.isEmpty() ? null : list);
    }

    /** Returns the EIP-7702 authorizations, of which there may be none. */
    public List<Authorization> authorizations() {
      return authorizationList == null
          ? List.of()
          : authorizationList.stream().map(SignedAuthorization::toAuthorization).toList();
    }
  }

  public UnsignedXt {
    require(legs, "legs");
    legs.forEach(leg -> require(leg, "legs"));
    var calls = legs.stream().flatMap(leg -> leg.calls().stream());
    if (calls.mapToInt(call -> 1 + call.authorizations().size()).sum() > MAX_CALLS) {
      throw new IllegalArgumentException(
          "at most " + MAX_CALLS + " calls and authorizations can be prepared");
    }
    legs.forEach(UnsignedXt::requireValidAuthorizations);
    requireRange(deadline, 0, 9_999_999_999L, "deadline");
  }

  /** Refuses an authorization that a rollup would skip, after which its call might do nothing. */
  private static void requireValidAuthorizations(UnsignedLeg leg) {
    var entries = leg.calls().stream().flatMap(call -> call.authorizations().stream());
    if (entries.anyMatch(entry -> entry.authorityOn(leg.chainId()).isEmpty())) {
      throw new IllegalArgumentException(
          "authorizationList has an entry that is not signed for chain " + leg.chainId());
    }
  }

  /** Creates an unsigned xT without a quote. */
  public UnsignedXt(List<UnsignedLeg> legs, @Nullable Long deadline, @Nullable Address serveFrom) {
    this(legs, deadline, serveFrom, null);
  }

  /**
   * Creates an unsigned xT from one call. The queue adds a leg, from the same sender, for each
   * other rollup that the call reaches.
   */
  public static UnsignedXt of(ChainId chain, UnsignedCall call) {
    return new UnsignedXt(List.of(new UnsignedLeg(chain, List.of(call))), null, call.from());
  }

  /** Returns the same calls with this quote, or with none. */
  public UnsignedXt withQuote(@Nullable XtQuote other) {
    return new UnsignedXt(legs, deadline, serveFrom, other);
  }

  private static Wei amount(@Nullable String text) {
    if (text == null) {
      return Wei.ZERO;
    }
    if (text.matches("[0-9]{1,77}")) {
      return new Wei(new BigInteger(text));
    }
    return Quantity.parse(text)
        .map(Wei::new)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "value must be a whole number of wei, in decimal or 0x-hex"));
  }

  static void requireRange(@Nullable Long number, long least, long most, String field) {
    if (number != null && (number < least || number > most)) {
      throw new IllegalArgumentException("%s must be from %d to %d".formatted(field, least, most));
    }
  }

  /** Throws if a required field of the JSON request is missing or null. */
  static void require(@Nullable Object value, String field) {
    if (value == null) {
      throw new IllegalArgumentException(field + " is missing or null");
    }
  }
}
