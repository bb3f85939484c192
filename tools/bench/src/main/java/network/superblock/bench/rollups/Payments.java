package network.superblock.bench.rollups;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import network.superblock.contracts.RollupDeployment;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * Eight users send payments on one rollup at a fixed total rate, without waiting. They sign in
 * advance, because real wallets sign on other machines.
 */
final class Payments implements AutoCloseable {

  /** The payers are the devnet's last users, because its first users send xTs. */
  static final int PAYERS = 8;

  private static final long GAS = 120_000;

  private record Sent(Hash32 transaction, Instant at) {}

  private final NodeClient sequencer;
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(PAYERS);
  private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();

  private Payments(NodeClient sequencer) {
    this.sequencer = sequencer;
  }

  /** Signs enough payments for {@code time} in advance, and starts sending them. */
  static Payments start(NodeClient sequencer, int perSecond, Duration time) {
    var payments = new Payments(sequencer);
    var interval = TimeUnit.SECONDS.toNanos(PAYERS) / perSecond;
    var each = (int) (time.toNanos() / interval) + 1;
    var payers = new ArrayList<Payer>();
    for (var i = 0; i < PAYERS; i++) {
      payers.add(payments.new Payer(Accounts.user(Accounts.USERS - 1 - i), each));
    }
    for (var i = 0; i < PAYERS; i++) {
      var payer = payers.get(i);
      var _ =
          payments.threads.scheduleAtFixedRate(
              payer::pay, interval * i / PAYERS, interval, TimeUnit.NANOSECONDS);
    }
    return payments;
  }

  private final class Payer {

    private final Queue<Bytes> signed = new ArrayDeque<>();

    Payer(DevKey key, int payments) {
      var token = RollupDeployment.by(Accounts.owner().address()).token();
      var transfer = TokenContract.transfer(Accounts.owner().address(), BigInteger.ONE);
      var nonce = sequencer.nextNonce(key.address());
      for (var i = 0; i < payments; i++) {
        signed.add(key.sign(sequencer.chain(), nonce + i, Optional.of(token), transfer, GAS));
      }
    }

    void pay() {
      var next = signed.poll();
      if (next == null) {
        return;
      }
      var at = Instant.now();
      sent.add(new Sent(sequencer.send(next), at));
    }
  }

  int count() {
    return sent.size();
  }

  /** Returns the percentage of payments that were in a block within {@code limit}. */
  double includedWithin(Duration limit, HeadMonitor heads) {
    var inTime = sent.stream().filter(it -> wasInBlock(it, it.at().plus(limit), heads)).count();
    return 100.0 * inTime / sent.size();
  }

  long includedBefore(Instant end, HeadMonitor heads) {
    return sent.stream().filter(payment -> wasInBlock(payment, end, heads)).count();
  }

  private static boolean wasInBlock(Sent payment, Instant at, HeadMonitor heads) {
    var block = heads.node().awaitSuccess(payment.transaction()).height();
    return !heads.at(block).orElse(Instant.MAX).isAfter(at);
  }

  @Override
  public void close() {
    threads.close();
  }
}
