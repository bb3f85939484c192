package network.superblock.ethereum.transaction;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * An unsigned transaction.
 *
 * @param feeCap the most that one gas may cost; a legacy transaction's gas price
 * @param tipCap the most that one gas may pay above the base fee; equal to the fee cap before
 *     EIP-1559
 * @param recipient empty when the transaction creates a contract
 * @param data the call's input, or the new contract's init code
 * @param authorizations empty unless the type is {@code SET_CODE}
 */
public record Transaction(
    Type type,
    long nonce,
    long gasLimit,
    Wei feeCap,
    Wei tipCap,
    Optional<Address> recipient,
    Wei value,
    Bytes data,
    List<AccessListEntry> accessList,
    List<Authorization> authorizations) {

  /** The EIP-2718 transaction types that a rollup accepts. */
  public enum Type {
    LEGACY,
    ACCESS_LIST,
    DYNAMIC_FEE,
    /** A transaction that delegates accounts to contract code (EIP-7702). */
    SET_CODE
  }

  public Transaction {
    accessList = List.copyOf(accessList);
    authorizations = List.copyOf(authorizations);
    if (type != Type.SET_CODE && !authorizations.isEmpty()) {
      throw new IllegalArgumentException("only an EIP-7702 transaction has authorizations");
    }
  }

  /** Creates a transaction without EIP-7702 authorizations. */
  public Transaction(
      Type type,
      long nonce,
      long gasLimit,
      Wei feeCap,
      Wei tipCap,
      Optional<Address> recipient,
      Wei value,
      Bytes data,
      List<AccessListEntry> accessList) {
    this(type, nonce, gasLimit, feeCap, tipCap, recipient, value, data, accessList, List.of());
  }

  /** Creates an EIP-1559 contract call without value or access list. */
  public static Transaction call(
      long nonce, long gasLimit, Wei feeCap, Wei tipCap, Address recipient, Bytes data) {
    return new Transaction(
        Type.DYNAMIC_FEE,
        nonce,
        gasLimit,
        feeCap,
        tipCap,
        Optional.of(recipient),
        Wei.ZERO,
        data,
        List.of());
  }

  public Transaction withGasLimit(long gas) {
    return new Transaction(
        type, nonce, gas, feeCap, tipCap, recipient, value, data, accessList, authorizations);
  }

  public Transaction withFeeCap(Wei cap) {
    return new Transaction(
        type, nonce, gasLimit, cap, tipCap, recipient, value, data, accessList, authorizations);
  }

  public Transaction withAccessList(List<AccessListEntry> entries) {
    return new Transaction(
        type, nonce, gasLimit, feeCap, tipCap, recipient, value, data, entries, authorizations);
  }

  /** Returns this as an EIP-7702 transaction with these authorizations, if there are any. */
  public Transaction withAuthorizations(List<Authorization> entries) {
    return entries.isEmpty()
        ? this
        : new Transaction(
            Type.SET_CODE,
            nonce,
            gasLimit,
            feeCap,
            tipCap,
            recipient,
            value,
            data,
            accessList,
            entries);
  }

  /**
   * Returns an account's next nonce after this transaction's authorizations. Each one that applies
   * to the account uses up a nonce.
   *
   * @param before its next nonce before them; for the sender, that is the transaction's nonce + 1
   */
  public long nonceAfterAuthorizations(ChainId chain, Address account, long before) {
    var next = before;
    for (var each : authorizations) {
      if (each.nonce() == next && each.authorityOn(chain).equals(Optional.of(account))) {
        next++;
      }
    }
    return next;
  }

  /** Returns the hash that the sender signs to send this transaction on {@code chain}. */
  public Hash32 signingHash(ChainId chain) {
    return TransactionFields.signingHash(this, BigInteger.valueOf(chain.value()));
  }

  /** Returns the most that the transaction can cost its sender. */
  public Wei maxCost() {
    return feeCap.times(gasLimit).plus(value);
  }

  /**
   * Returns the lowest gas limit that a client accepts on Prague or later: the intrinsic gas, or
   * the floor for calldata of EIP-7623 if that is higher.
   */
  public long minimumGas() {
    var tokens = 0L;
    for (var each : data.toArray()) {
      tokens += each == 0 ? 1 : 4;
    }
    var intrinsic = 21_000 + 4 * tokens + Authorization.GAS * authorizations.size();
    if (recipient.isEmpty()) {
      intrinsic += 32_000 + 2L * Math.ceilDiv(data.size(), 32);
    }
    for (var entry : accessList) {
      intrinsic += 2_400 + 1_900L * entry.storageKeys().size();
    }
    return Math.max(intrinsic, 21_000 + 10 * tokens);
  }

  /** Returns the highest tip for one gas. Before EIP-1559 that is the whole gas price. */
  public Wei highestTip() {
    return tipCap.min(feeCap);
  }
}
