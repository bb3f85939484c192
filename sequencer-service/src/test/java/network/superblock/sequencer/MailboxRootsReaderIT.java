package network.superblock.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.clients.execution.BuildResult;
import network.superblock.clients.execution.Payload;
import network.superblock.contracts.MailboxContract;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.mailbox.MailboxLayout;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.sequencer.building.MailboxRootsReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reads the mailbox's roots for a signed head from a real client. */
@Timeout(120)
@Tag("acceptance")
class MailboxRootsReaderIT {

  private static final ChainId PEER = new ChainId(7);
  private static final ChainId OTHER = new ChainId(8);
  private static final ChainId IDLE = new ChainId(9);
  private static final InstantSource CLOCK =
      InstantSource.fixed(Instant.parse("2026-01-01T00:00:00Z"));

  private final AtomicInteger reads = new AtomicInteger();

  @Test
  void asksOnlyForTheFirstBlockAndForThoseThatChangeTheRoots() {
    try (var rollup = TestRollup.onAnvil(901, CLOCK)) {
      var towardsPeer = plant(rollup, PEER);
      var towardsOther = plant(rollup, OTHER);
      var both = hashOf(Map.of(PEER, towardsPeer, OTHER, towardsOther));
      var reader = reader(rollup, new CountDownLatch(0));

      var first = adopt(rollup);
      var second = adopt(rollup);
      assertThat(reader.after(first.header())).contains(both);
      assertThat(reader.after(second.header())).contains(both);
      assertThat(reads).hasValue(1);

      var reset = adopt(rollup, reset(rollup));
      assertThat(reader.after(reset.header())).contains(hashOf(Map.of(OTHER, towardsOther)));
      assertThat(reads).hasValue(2);
      assertThat(reader(rollup, new CountDownLatch(0)).after(second.header()))
          .as("after a restart, for a block that is not the head")
          .contains(both);

      rollup.client().adopt(second);
      var sibling =
          adopt(rollup, rollup.leg(TestRollup.ALICE, rollup.mailbox(), Bytes.EMPTY).raw());
      assertThat(reader.after(sibling.header())).as("after a rewind").contains(both);
    }
  }

  @Test
  void makesOnlyOneBlockWaitForAClientThatHangs() {
    try (var rollup = TestRollup.onAnvil(901, CLOCK)) {
      var response = new CountDownLatch(1);
      var reader = reader(rollup, response);
      var first = adopt(rollup).header();
      var second = adopt(rollup).header();

      assertThat(reader.after(first)).isEmpty();
      assertThat(reader.after(second)).isEmpty();
      assertThat(reads).hasValue(1);

      response.countDown();
      await().until(() -> reader.after(second), Optional.of(MailboxRoots.EMPTY.hash())::equals);
    }
  }

  @Test
  void readsFromGethToo() {
    try (var rollup = TestRollup.onGeth(901)) {
      var reader = reader(rollup, new CountDownLatch(0));
      var block = adopt(rollup, reset(rollup)).header();

      await().until(() -> reader.after(block), Optional.of(MailboxRoots.EMPTY.hash())::equals);
    }
  }

  private MailboxRootsReader reader(TestRollup rollup, CountDownLatch response) {
    var client =
        rollup.client((_, method, arguments) -> {
          reads.incrementAndGet();
          response.await();
          return method.invoke(rollup.client(), arguments);
        });
    return new MailboxRootsReader(client, rollup.mailbox(), () -> List.of(PEER, OTHER, IDLE));
  }

  /** Gives the mailbox the roots that earlier xTs would have left. */
  private static PairRoots plant(TestRollup rollup, ChainId peer) {
    var roots = new PairRoots(AbiWord.of(10 + peer.value()), AbiWord.of(20 + peer.value()));
    Map.of(
            MailboxLayout.inboxRoot(peer),
            roots.inbox(),
            MailboxLayout.outboxRoot(peer),
            roots.outbox())
        .forEach((slot, root) ->
            rollup
                .client()
                .read(
                    "anvil_setStorageAt",
                    rollup.mailbox().toString(),
                    slot.toString(),
                    root.toString()));
    return roots;
  }

  private static Bytes reset(TestRollup rollup) {
    return rollup
        .leg(TestRollup.DEPLOYER, rollup.mailbox(), MailboxContract.resetRoots(PEER))
        .raw();
  }

  private static Payload adopt(TestRollup rollup, Bytes... transactions) {
    var attributes = rollup.next(TestRollup.DEPLOYER.address());
    var built = (BuildResult.Built) rollup.client().build(attributes, List.of(transactions));
    rollup.client().adopt(built.payload());
    return built.payload();
  }

  private static Hash32 hashOf(Map<ChainId, PairRoots> pairs) {
    return new MailboxRoots(new TreeMap<>(pairs)).hash();
  }
}
