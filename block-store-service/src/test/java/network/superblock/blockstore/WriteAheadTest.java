package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.time.Duration;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.L2Block;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.service.postgres.LeaderElection;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.r2dbc.core.DatabaseClient;

/** What is durable when the block store gets no further. */
@Timeout(120)
class WriteAheadTest {

  private static final Duration LONG = Duration.ofSeconds(60);

  private final TestStore store = TestStore.shared();

  @BeforeEach
  void open() {
    store.publisher.open();
  }

  @Test
  void aVerdictIsRecordedBeforeItIsTold() throws Exception {
    var block = A.moveOn("recorded");
    try (var held = HeldPoint.at("block-store.verdict-recorded")) {
      store.submit(block);
      assertThat(held.isReachedWithin(LONG)).isTrue();

      assertThat(isRecorded(block)).isTrue();
      assertThat(store.verdicts.soFar(block)).isEmpty();
    }
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
  }

  /** The store went away in between: whoever comes next can't know whether it was told. */
  @Test
  void aVerdictThatMayNotHaveBeenToldIsToldAgain() {
    var block = A.moveOn("told");
    store.submit(block);
    var accepted = store.verdicts.on(block);
    // The leader's next tick would delete the row.
    store.bean(LeaderElection.class).stop();
    store
        .bean(DatabaseClient.class)
        .sql("INSERT INTO unsent_verdict (message) SELECT verdict FROM block WHERE hash = $1")
        .bind(0, ByteBuffer.wrap(block.hash().toArray()))
        .then()
        .block();

    store.stop();
    store.start();

    assertThat(store.verdicts.on(block, 2)).containsOnly(accepted);
  }

  private boolean isRecorded(L2Block block) {
    return store.bean(BlockArchive.class).acceptanceOf(block.chain(), block.hash()).isPresent();
  }
}
