package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SpoiledTopics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What stands in the topics that no reader may believe: it is put aside and changes nothing. */
@Timeout(180)
class BadRecordsTest {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.BLOCK_STORE_SERVICE))
          .map(Topic::topicName)
          .toList();

  private final TestStore store = TestStore.shared();

  @Test
  void arePutAsideWithTheReasonAndChangeNothing() {
    acceptsABlock("before");
    store.network.superblocks().write(Topic.SUPERBLOCK, new RollBackSeen(1));
    try (var raw = new RawTopics(store.servers())) {
      var service = new RunningService(URI.create(store.url()));
      var spoiled = SpoiledTopics.spoil(raw, service, READ);
      acceptsABlock("after");
      spoiled.awaitPutAside();
    }
  }

  private void acceptsABlock(String local) {
    store.publisher.open();
    var block = A.moveOn(local);
    store.submit(block);
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
  }
}
