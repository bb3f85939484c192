package network.superblock.bench.attacks;

import java.security.SecureRandom;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.superblock.bench.attacks.Bytecode.Op;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;

/** Provides unused accounts that hold two ether each. Thread-safe. */
public final class FreshKeys {

  public static final Wei GWEI = Wei.of(1_000_000_000);

  private static final long BALANCE = 2_000_000_000_000_000_000L;
  private static final int IN_ONE_TRANSACTION = 250;
  private static final long GAS_FOR_EACH = 45_000;

  private final Queue<SigningKey> keys;

  private FreshKeys(List<SigningKey> keys) {
    this.keys = new ConcurrentLinkedQueue<>(keys);
  }

  /** Funds {@code count} new accounts on each rollup and waits for the receipts. */
  public static FreshKeys funded(int count, Collection<NodeClient> rollups) {
    var keys = Stream.generate(FreshKeys::unfunded).limit(count).toList();
    for (var rollup : rollups) {
      keys.stream()
          .gather(Gatherers.windowFixed(IN_ONE_TRANSACTION))
          .forEach(some -> pay(some, rollup));
    }
    return new FreshKeys(keys);
  }

  public static SigningKey unfunded() {
    return SigningKey.generate(new SecureRandom());
  }

  private static void pay(List<SigningKey> keys, NodeClient rollup) {
    var program = new Bytecode();
    keys.forEach(key -> program.call(key.address(), BALANCE, 0).op(Op.POP));
    var payer = Accounts.owner();
    var payment =
        new Transaction(
            Transaction.Type.DYNAMIC_FEE,
            rollup.nextNonce(payer.address()),
            GAS_FOR_EACH * (keys.size() + 2),
            GWEI.times(20),
            GWEI,
            Optional.empty(),
            Wei.of(BALANCE).times(keys.size()),
            program.bytes(),
            List.of());
    var chain = rollup.chain();
    rollup.awaitSuccess(
        rollup.send(SignedTransaction.sign(payment, payer.signingKey(), chain).raw()));
  }

  /**
   * Returns the key of a funded account that was never used.
   *
   * @throws java.util.NoSuchElementException if all are taken
   */
  public SigningKey next() {
    return keys.remove();
  }

  /** Builds a contract creation with nonce 0 that runs {@code program} as its init code. */
  public static Transaction running(Bytes program, long gas) {
    return DevKey.unsigned(0, Optional.empty(), program, gas);
  }
}
