package network.superblock.xtqueue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.TestNetwork;

/** Signs transactions as a user's own software does. */
public final class Wallet {

  public static final ChainId A = new ChainId(77777);
  public static final ChainId B = new ChainId(88888);
  public static final ChainId C = new ChainId(99999);

  /** Is valid on every chain, as transactions were before EIP-155. */
  public static final Bytes UNPROTECTED =
      Bytes.fromHex(
          "f86380843b9aca0082520894353535353535353535353535353535353535353580801ba0285ff6149acab5"
              + "14f0bf7fdaa0ea7c316bb23bccab964f39e848672e8f5ed946a0528e5ac5840a2fba2ae69799fb04"
              + "4d3016ef364246eda640c05da3ce6ba21802");

  private static final Address TARGET =
      Address.fromHex("0x00000000000000000000000000000000000000aa");
  private static final long GAS = 100_000;
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  static final Duration LIFETIME = Duration.ofMinutes(5);

  private static volatile InstantSource clock = InstantSource.fixed(TestNetwork.SCHEDULE.genesis());

  private final SigningKey key;
  private long nonce;

  public Wallet(int number) {
    this.key = SigningKey.fromHex("%064x".formatted(number + 1));
  }

  public Address address() {
    return key.address();
  }

  /** Another xT each time, with one transaction for each chain. */
  public XtRequest xt(ChainId... chains) {
    return xt(GWEI, chains);
  }

  public XtRequest xt(BigInteger tip, ChainId... chains) {
    return xt(LIFETIME, tip, chains);
  }

  /** Signs an xT whose deadline is this far away. */
  public XtRequest xt(Duration lifetime, ChainId... chains) {
    return xt(lifetime, GWEI, chains);
  }

  private XtRequest xt(Duration lifetime, BigInteger tip, ChainId... chains) {
    nonce++;
    var xt = builder(lifetime);
    for (var chain : chains) {
      xt.add(chain, key, call(tip, 0));
    }
    return xt.sign();
  }

  /** Starts an xT of several wallets. */
  static XtBuilder builder(Duration lifetime) {
    return new XtBuilder(TestNetwork.ID, TestNetwork.MAILBOX, clock.instant().plus(lifetime));
  }

  /** Makes all wallets count their deadlines from this network's clock. */
  static void follow(TestNetwork network) {
    clock = network.clock();
  }

  SigningKey key() {
    return key;
  }

  Transaction call(BigInteger tip, int dataSize) {
    var data = Bytes.of(new byte[dataSize]);
    return Transaction.call(nonce, GAS, new Wei(tip.add(GWEI)), new Wei(tip), TARGET, data);
  }

  /** Signs a transaction that is bound to no xT. */
  public Bytes dynamicFee(ChainId chain, BigInteger tip, int dataSize) {
    return SignedTransaction.sign(call(tip, dataSize), key, chain).raw();
  }

  public Bytes legacy(ChainId chain, BigInteger price) {
    var body =
        new Transaction(
            Transaction.Type.LEGACY,
            nonce,
            GAS,
            new Wei(price),
            new Wei(price),
            Optional.of(TARGET),
            Wei.of(2),
            Bytes.fromHex("beef"),
            List.of());
    return SignedTransaction.sign(body, key, chain).raw();
  }
}
