package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.service.clock.WallClock;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** On geth and in real time, an outage of Kafka during an open vote delays no block. */
@Timeout(300)
@Tag("acceptance")
class RealTimeOutageIT {

  private static final Duration BLOCK_TIME = Duration.ofSeconds(1);
  private static final Duration OUTAGE = Duration.ofSeconds(5);

  private final WallClock clock = new WallClock();

  @Test
  void fallsNoBlockBehindAndRaisesAnAlert() throws InterruptedException {
    try (var rollup = TestRollup.onGeth(71_015);
        var network = TestNetwork.startWithOwnBroker().inRealTime(ScriptedPublisher.longSlots());
        var sequencer = RunningSequencer.start(network, rollup)) {
      var publisher = ScriptedPublisher.start(network);
      publisher.open(rollup);
      sequencer.awaitInSync();
      var xt = PingPongXts.next(rollup);
      var vote = publisher.startAndAwaitVote(xt, rollup);

      var stopped = CompletableFuture.runAsync(network::stopBroker);
      try {
        assertOnTimeUntil(stopped::isDone, rollup);
        var end = clock.instant().plus(OUTAGE);
        assertOnTimeUntil(() -> clock.instant().isAfter(end), rollup);
        RecordedMetrics.assertRaises("BlocksWithheld", sequencer.base());
      } finally {
        stopped.join();
        network.startBroker();
      }

      publisher.commit(xt, vote);
      assertThat(publisher.blockWith(rollup, vote.instance()).hash())
          .isEqualTo(ScriptedPublisher.candidateOf(vote));
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  /** The sequencer must read blocks back whose state is old, and one that is very large. */
  @Test
  @Tag("nightly")
  @Timeout(600)
  void sendsAllBlocksAfterALongOutageWithAFullBlock() throws InterruptedException {
    // In the handbook's 200 ms, a busy machine would put only some of the payments into the block.
    try (var rollup = TestRollup.onGeth(71_016, "--miner.recommit=30s");
        var network = TestNetwork.startWithOwnBroker().inRealTime(ScriptedPublisher.longSlots());
        var sequencer = RunningSequencer.start(network, rollup)) {
      var publisher = ScriptedPublisher.start(network);
      publisher.open(rollup);
      sequencer.awaitInSync();

      network.stopBroker();
      try {
        var end = clock.instant().plusSeconds(150);
        assertOnTimeUntil(() -> clock.instant().isAfter(end), rollup);
        payInOneBlock(2_800, rollup, sequencer);
        assertThat(sequencer.report().blocksWithheld()).isPositive();
      } finally {
        network.startBroker();
      }

      publisher.open(rollup);
      publisher.assertLogAndChainAgree(rollup);
    }
  }

  /** A first payment below the base fee holds the others in the mempool until it is replaced. */
  private static void payInOneBlock(int count, TestRollup rollup, RunningSequencer sequencer) {
    var to = TestRollup.ALICE.address();
    var payments = Stream.generate(() -> rollup.pay(TestRollup.BOB, to)).limit(count).toList();
    var nonce = payments.getFirst().body().nonce();
    var cheap = Transaction.call(nonce, 21_000, Wei.of(1), Wei.of(1), to, Bytes.EMPTY);
    rollup.client().submit(SignedTransaction.sign(cheap, TestRollup.BOB, rollup.chain()).raw());
    payments.stream().skip(1).forEach(each -> rollup.client().submit(each.raw()));
    rollup.client().submit(payments.getFirst().raw());

    await().atMost(TestNetwork.TIMEOUT).until(() -> sequencer.isMined(payments.getLast()));
    var receipt =
        rollup.client().read("eth_getTransactionReceipt", payments.getLast().hash().toString());
    assertThat(Hex.quantity(receipt.required("transactionIndex"))).isEqualTo(count - 1);
  }

  /** A rollup is a whole block behind when two blocks after its head are due. */
  private void assertOnTimeUntil(BooleanSupplier isOver, TestRollup rollup)
      throws InterruptedException {
    while (!isOver.getAsBoolean()) {
      var now = clock.instant();
      assertThat(rollup.client().head().timestamp()).isAfter(now.minus(BLOCK_TIME.multipliedBy(2)));
      // The outage must last a fixed time, and the head is sampled meanwhile.
      Thread.sleep(100);
    }
  }
}
