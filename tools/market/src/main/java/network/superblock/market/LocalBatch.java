package network.superblock.market;

import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import org.web3j.crypto.ContractUtils;

/** Signs a batch of one account's ordinary (non-xT) transactions, with consecutive nonces. */
final class LocalBatch {

  private static final Wei TIP = Wei.of(1_000_000_000L);
  private static final Wei FEE_CAP = TIP.times(100);
  private static final long PAYMENT_GAS = 21_000;
  private static final long CREATION_GAS = 7_000_000;

  private final RollupNodes rollup;
  private final SigningKey key;
  private final long firstNonce;
  private final List<SignedTransaction> signed = new ArrayList<>();

  /** Starts a batch of transactions at the account's pending nonce. */
  LocalBatch(RollupNodes rollup, SigningKey key) {
    this(rollup, key, rollup.best().nextNonce(key.address()));
  }

  LocalBatch(RollupNodes rollup, SigningKey key, long firstNonce) {
    this.rollup = rollup;
    this.key = key;
    this.firstNonce = firstNonce;
  }

  /**
   * Starts a batch of transactions at the account's nonce in the latest block. The mempool's
   * pending nonce can be outdated right after the account has sent an xT.
   */
  static LocalBatch afterBlocks(RollupNodes rollup, SigningKey key) {
    return new LocalBatch(rollup, key, rollup.best().minedNonce(key.address()));
  }

  RollupNodes rollup() {
    return rollup;
  }

  /** Returns the address of the contract that the next transaction would create. */
  Address nextContract() {
    return Address.fromHex(
        ContractUtils.generateContractAddress(
            key.address().toString(), BigInteger.valueOf(nextNonce())));
  }

  Address create(Bytes creation) {
    var address = nextContract();
    add(Optional.empty(), Wei.ZERO, creation, CREATION_GAS);
    return address;
  }

  void call(Address contract, Bytes input, long gas) {
    add(Optional.of(contract), Wei.ZERO, input, gas);
  }

  void call(Address contract, Wei value, Bytes input, long gas) {
    add(Optional.of(contract), value, input, gas);
  }

  void pay(Address account, Wei value) {
    add(Optional.of(account), value, Bytes.EMPTY, PAYMENT_GAS);
  }

  /** Sends the transactions, stopping at the first rejection. Returns true if all were accepted. */
  boolean offer() {
    return signed.stream().allMatch(it -> rollup.offer(it.raw()));
  }

  /**
   * Waits until the last transaction sent is mined. Throws {@code NodeException} if it fails or the
   * wait times out.
   */
  void awaitLast(Duration timeout) {
    rollup.best().awaitSuccess(lastHash(), timeout, Duration.ofMillis(250));
  }

  /** Waits until all transactions of this batch are mined, and checks that they succeeded. */
  void awaitAll(Duration timeout) {
    if (signed.isEmpty()) {
      return;
    }
    awaitLast(timeout);
    var node = rollup.best();
    signed.forEach(it -> node.awaitSuccess(it.hash()));
  }

  /** Returns whether a block has used the last transaction's nonce, for it or for another one. */
  boolean isLastNonceUsed() {
    return rollup.best().minedNonce(key.address()) >= nextNonce();
  }

  Hash32 lastHash() {
    return signed.getLast().hash();
  }

  private long nextNonce() {
    return firstNonce + signed.size();
  }

  private void add(Optional<Address> to, Wei value, Bytes data, long gas) {
    var body =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            nextNonce(),
            gas,
            FEE_CAP,
            TIP,
            to,
            value,
            data,
            List.of());
    signed.add(SignedTransaction.sign(body, key, rollup.chain()));
  }
}
