package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.LongStream;
import network.superblock.api.block.CopiedRecord;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.blockstore.postgres.SlotLogRepository;
import network.superblock.ethereum.Bytes;
import network.superblock.service.postgres.JsonRows;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
@Tag("acceptance")
class SlotTopicBackupIT {

  @Test
  void lastsAsLongAsBlocks() {
    try (var network = TestStore.afterAllBlocks(TestNetwork.start())) {
      var store = new TestStore(network, new TestRollup(A));
      try (var replica =
          TestStore.atWork(store.replica("a").set("block-store.retention", "0").start())) {
        var backup = replica.getBean(SlotLogRepository.class);
        var archive = replica.getBean(BlockArchive.class);
        var now = network.clock().instant();
        var oneEachDay =
            LongStream.rangeClosed(101, 110)
                .mapToObj(
                    day -> new CopiedRecord(day, now.plus(Duration.ofDays(day)), Bytes.EMPTY));
        backup.add(new JsonRows(oneEachDay.toList())).block();

        archive.prune(Duration.ZERO, now);
        assertThat(backup.from(101, 100).toStream()).hasSize(10);
        archive.prune(Duration.ofDays(7), now);
        assertThat(backup.from(101, 100).toStream()).hasSize(8);
      }
    }
  }
}
