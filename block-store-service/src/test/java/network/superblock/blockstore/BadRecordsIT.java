package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.testkit.CorruptedTopics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * What stands in the topics that no reader may believe: it is dead-lettered and changes nothing.
 */
@Timeout(300)
@Tag("acceptance")
class BadRecordsIT {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.BLOCK_STORE_SERVICE))
          .map(Topic::topicName)
          .toList();

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);

  @Test
  void areDeadLetteredWithTheReasonAndChangeNothing() {
    acceptsABlock("before");
    store.network.send(TestStore.SUPERBLOCKS, Topic.SUPERBLOCK, new RollBackSeen(1));
    var corrupted = CorruptedTopics.corrupt(store.network.raw(), store.service(), READ);
    acceptsABlock("after");
    corrupted.awaitDeadLettered();
  }

  private void acceptsABlock(String local) {
    store.publisher.open();
    var block = a.moveOn(local);
    store.submit(block);
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
  }
}
