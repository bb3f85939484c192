package network.superblock.service.kafka;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Somebody adds partitions to the topics of a running network. */
@Timeout(180)
@Tag("acceptance")
class AddedPartitionsIT {

  private static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "a");
  private static final Sender QUEUE = new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a");

  @Test
  void writersAndReadersKeepToThePartitionsThatTheNetworkBeganWith() throws Exception {
    try (var network = TestNetwork.startWithOwnBroker()) {
      var factory = new ClientFactory(network);
      network.closing(factory::close);
      var verdicts = LongStream.rangeClosed(1, 6).mapToObj(AddedPartitionsIT::verdict).toList();
      var before = partitions(network, factory.join(STORE), verdicts);
      try (var raw = new RawTopics(network.bootstrapServers());
          var admin = raw.admin()) {
        var more =
            Stream.of(Topic.values())
                .collect(
                    toMap(
                        Topic::topicName,
                        topic ->
                            NewPartitions.increaseTo(
                                topic.partitions(Topic.DEFAULT_PARTITIONS) + 2)));
        admin.createPartitions(more).all().get();
      }

      assertThat(partitions(network, factory.join(STORE), verdicts)).isEqualTo(before);
      var offers = IntStream.range(0, 20).mapToObj(Messages::outgoing).toList();
      assertThat(partitions(network, factory.join(QUEUE), offers)).containsOnly(0);
      for (var verdict : verdicts) {
        var chain = ((BlockVerdict) verdict.message()).chain();
        var read = new CopyOnWriteArrayList<ProtocolMessage>();
        Receiver receiver = records -> records.forEach(record -> read.add(record.message()));
        try (var reader =
            factory
                .join(QUEUE)
                .readOf(
                    chain, "test", Set.of(Topic.BLOCK_VERDICT), ReadFrom.beginning(), receiver)) {
          reader.caughtUp().toCompletableFuture().get();
        }
        assertThat(read).filteredOn(verdict.message()::equals).hasSize(2);
      }

      try (var broker = new KafkaBroker(factory.settings(QUEUE), ClientFactory.TOPICS, 16)) {
        assertThatThrownBy(broker::open)
            .hasMessageContaining("superblock.network.partitions is 16");
      }
    }
  }

  private static List<Integer> partitions(
      TestNetwork network, TopicClients clients, List<OutgoingMessage> messages) throws Exception {
    var appended = network.closing(clients.writer("test")).append(messages).get();
    return appended.stream().map(AppendedRecord::partition).toList();
  }

  private static OutgoingMessage verdict(long chain) {
    var block = new BlockRef(new BlockNumber(1), Hash32.ZERO);
    return OutgoingMessage.of(
        Topic.BLOCK_VERDICT, new BlockVerdict.Finalized(new ChainId(chain), block));
  }
}
