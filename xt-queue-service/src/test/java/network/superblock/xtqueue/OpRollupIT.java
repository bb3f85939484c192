package network.superblock.xtqueue;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.BROKEN;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.protocol.queue.StatusName.PUBLISHED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SuperblockStatus;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.testkit.TestNetwork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The xTs of an OP rollup, between real topics and a real Postgres. */
@Timeout(240)
@Tag("acceptance")
class OpRollupIT {
  private static final Sender L1 = new Sender.Publisher(Role.SUPERBLOCK_SERVICE, "superblocks");

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final TestPublisher publisher = scene.publisher;

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void anXtIsFinalOnlyWhenTheRollupHasFinalizedTheBlockThatRestoredIt() {
    var common = publisher.rollup(A).head();
    finalizeUpTo(common.number());
    try {
      var xt = scene.submitted(7101);
      scene.settle(xt);
      var built = publisher.built();
      var l1Block = new L1BlockRef(1, TestPublisher.hash("l1"));
      scene.network.send(
          L1,
          Topic.SUPERBLOCK,
          new SuperblockStatus.Finalized(
              built.number(), built.hash(), publisher.slot(), l1Block.hash(), l1Block));
      scene.awaitStatus(xt, PUBLISHED);

      publisher.rewind(A, common, xt);
      Awaitility.await()
          .atMost(TestNetwork.TIMEOUT)
          .untilAsserted(() -> assertThat(client.xts().get(xt).blocks()).hasSize(1));
      publisher.makeBlocks();
      Awaitility.await()
          .atMost(TestNetwork.TIMEOUT)
          .untilAsserted(() -> assertThat(client.xts().get(xt).blocks()).hasSize(2));
      finalizeUpTo(publisher.rollup(A).head().number());

      scene.awaitStatus(xt, FINALIZED);
      assertThat(timeline(client, xt)).endsWith("SETTLED PUBLISHED REWOUND FINALIZED");
    } finally {
      // The other tests share the rollup, and expect all its blocks to be firm.
      finalizeUpTo(new BlockNumber(Integer.MAX_VALUE));
    }
  }

  @Test
  void aBrokenXtFreesItsNoncesAndItsPairGetsNoXtUntilItIsResumed() {
    var common = publisher.rollup(A).head();
    var xt = scene.submitted(7102);
    scene.settle(xt);
    var instance = publisher.rewind(A, common, xt);

    publisher.tell(
        new BlockVerdict.Broken(
            A,
            instance,
            new TreeSet<>(Set.of(A, B)),
            common.hash(),
            List.of(new BrokenXt(xt, "it reverts")),
            true));
    scene.awaitStatus(xt, BROKEN);
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() ->
            assertThat(client.actuator().health("progress").toString())
                .containsPattern("brokenXts=.*count=[1-9]"));
    assertThat(client.xts().get(xt).hasEnded()).isTrue();
    assertThat(requireNonNull(client.xts().get(xt).reason()).summary())
        .contains(common.hash().toString(), "it reverts");
    scene.nextSlot();
    var next = new Wallet(7102).xt(B, A);
    assertRefused(() -> client.submit(next), 409, "pair-suspended");

    publisher.reset(A, B);
    publisher.reset(B, A);
    scene.nextSlot();
    scene.submit(next);
    publisher.commitAll(List.of(next.id()));
  }

  private void finalizeUpTo(BlockNumber number) {
    publisher.tell(new BlockVerdict.Finalized(A, new BlockRef(number, Hash32.ZERO)));
  }
}
