package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is durable when the block store gets no further. */
@Timeout(300)
@Tag("acceptance")
class WriteAheadIT {

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);

  @BeforeEach
  void open() {
    store.publisher.open();
  }

  @Test
  void aVerdictIsRecordedBeforeItIsSent() throws Exception {
    var block = a.moveOn("recorded");
    try (var held = HeldPoint.at("block-store.verdict-recorded")) {
      store.submit(block);
      assertThat(held.isReachedWithin(TestNetwork.TIMEOUT)).isTrue();

      assertThat(isRecorded(block)).isTrue();
      assertThat(store.verdicts.soFar(block)).isEmpty();
    }
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
  }

  /** The store went away in between: whoever comes next can't know whether it was sent. */
  @Test
  void aVerdictThatMayNotHaveBeenSentIsSentAgain() {
    var block = a.moveOn("sent");
    store.submit(block);
    var accepted = store.verdicts.on(block);
    // Only the next tick or verdict would delete it from the table, and the clock stands.
    store.stop();
    store.start();

    assertThat(store.verdicts.on(block, 2)).containsOnly(accepted);
  }

  private boolean isRecorded(L2Block block) {
    return store.bean(BlockArchive.class).acceptanceOf(block.chain(), block.hash()).isPresent();
  }
}
