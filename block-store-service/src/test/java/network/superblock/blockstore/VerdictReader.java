package network.superblock.blockstore;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.messages.envelope.Verification;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;

/** Reads the verdict topic as everybody does: what is not signed by the block store is refused. */
final class VerdictReader implements AutoCloseable {

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final EnvelopeVerifier verifier;
  private final List<ProtocolMessage> read = new ArrayList<>();

  VerdictReader(String servers) {
    this.verifier = new EnvelopeVerifier(TestNetwork.ID, TestNetwork.keyRing().since(0));
    this.consumer =
        new KafkaConsumer<>(
            Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                servers,
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false,
                // A request for the end offsets waits behind an open fetch.
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                50),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    var partitions = new ArrayList<TopicPartition>();
    for (var p = 0; p < Topic.DEFAULT_PARTITIONS; p++) {
      partitions.add(new TopicPartition(Topic.BLOCK_VERDICT.topicName(), p));
    }
    consumer.assign(partitions);
  }

  /** The verdicts on a block so far; waits until there are {@code count}. */
  List<BlockVerdict> on(L2Block block, int count) {
    return await(BlockVerdict.class, v -> v.hash().equals(block.hash()), count);
  }

  /** The verdicts on a block that are in the topic now. */
  List<BlockVerdict> soFar(L2Block block) {
    var ends = consumer.endOffsets(consumer.assignment());
    while (ends.entrySet().stream()
        .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      poll();
    }
    return read(BlockVerdict.class, v -> v.hash().equals(block.hash()));
  }

  BlockVerdict on(L2Block block) {
    return on(block, 1).getFirst();
  }

  /** The responses with this block so far; waits until there are {@code count}. */
  List<L2Block> recovered(L2Block block, int count) {
    return await(L2Block.class, each -> each.hash().equals(block.hash()), count);
  }

  <T extends ProtocolMessage> List<T> await(Class<T> type, Predicate<T> wanted, int count) {
    Supplier<List<T>> found =
        () -> {
          poll();
          return read(type, wanted);
        };
    // A consumer belongs to one thread.
    return Awaitility.await()
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollInterval(Duration.ofMillis(5))
        .atMost(TestNetwork.TIMEOUT)
        .until(found::get, all -> all.size() >= count);
  }

  private void poll() {
    consumer.poll(Duration.ofMillis(50)).forEach(record -> read.add(open(record)));
  }

  private <T extends ProtocolMessage> List<T> read(Class<T> type, Predicate<T> wanted) {
    return read.stream().filter(type::isInstance).map(type::cast).filter(wanted).toList();
  }

  private ProtocolMessage open(ConsumerRecord<byte[], byte[]> record) {
    var headers = new ArrayList<SignedRecord.Header>();
    record
        .headers()
        .forEach(h -> headers.add(new SignedRecord.Header(h.key(), Bytes.of(h.value()))));
    var signed =
        new SignedRecord(
            Topic.BLOCK_VERDICT, Bytes.of(record.key()), headers, Bytes.of(record.value()));
    return switch (verifier.verify(signed)) {
      case Verification.Verified verified -> verified.message();
      case Verification.Refused refused -> throw new AssertionError(refused);
    };
  }

  @Override
  public void close() {
    consumer.close();
  }
}
