package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.service.kafka.Messages.A;
import static network.superblock.service.kafka.Messages.B;
import static network.superblock.service.kafka.Messages.outgoing;
import static network.superblock.service.kafka.Messages.xt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.RawTopics;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What nobody may write and what no reader takes. */
@Timeout(180)
@Tag("acceptance")
class RefusedRecordsIT extends TopicReading {

  @Test
  void deadLettersWhatIsForgedOrUnreadableAndGoesOn() throws Exception {
    var writer = closing(queue.writer("test"));
    writer.append(outgoing(1)).get();
    var stranger =
        factory.clients(new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a"), RegisteredKeys.newKey());
    closing(stranger.writer("forged")).append(outgoing(2)).get();
    try (var raw =
        new KafkaProducer<byte[], byte[]>(
            factory.settings(QUEUE).producer("raw", Duration.ofSeconds(30), 1))) {
      raw.send(new ProducerRecord<>(Topic.XT.topicName(), 0, null, "garbage".getBytes(UTF_8)))
          .get();
      raw.send(new ProducerRecord<>(Topic.XT.topicName(), 0, null, null)).get();
    }
    writer.append(outgoing(3)).get();

    var collecting = new Collecting();
    var reader = read(Set.of(Topic.XT), ReadFrom.beginning(), collecting);
    awaitCaughtUp(reader);
    assertThat(collecting.all)
        .extracting(ReceivedRecord::message)
        .containsExactlyInAnyOrder(xt(1), xt(3));
    assertThat(factory.keys.refreshed).hasValue(1);
    await().until(() -> network.raw().read("sbcp.xt.dlt").size() == 3);
    assertThat(network.raw().read("sbcp.xt.dlt"))
        .extracting(
            letter -> new String(letter.headers().lastHeader("sbcp-refusal").value(), UTF_8))
        .anyMatch(reason -> reason.startsWith("UNKNOWN_KEY"))
        .anyMatch(reason -> reason.startsWith("BAD_HEADER"))
        .anyMatch(reason -> reason.startsWith("MALFORMED"));
    assertThat(network.raw().read("sbcp.xt.dlt")).allMatch(letter -> letter.value() != null);
    for (var reason : List.of("unknown_key", "bad_header", "malformed")) {
      assertThat(
              factory
                  .meters
                  .get("superblock.dead.letters")
                  .tags("topic", "sbcp.xt", "reason", reason)
                  .counter()
                  .count())
          .isEqualTo(1);
    }
  }

  /** Somebody has raised the topic's limit: what the broker lets pass, no reader takes. */
  @Test
  void deadLettersTheBeginningOfWhatIsTooLarge() throws Exception {
    var topic = Topic.XT.topicName();
    var larger = 3 * Topic.XT.maxMessageBytes();
    limit(topic, larger);
    try (var raw = new RawTopics(network.bootstrapServers())) {
      var large = new ProducerRecord<byte[], byte[]>(topic, new byte[larger - 1024]);
      // The broker learns of the new limit a little after the controller has confirmed it.
      var where =
          await()
              .ignoreExceptionsMatching(e -> e.getCause() instanceof RecordTooLargeException)
              .until(() -> raw.write(large), Objects::nonNull);
      closing(queue.writer("test")).append(outgoing(4)).get();

      var collecting = new Collecting();
      var reader = read(Set.of(Topic.XT), ReadFrom.beginning(), collecting);
      awaitCaughtUp(reader);
      assertThat(collecting.all).extracting(ReceivedRecord::message).containsExactly(xt(4));
      await().until(() -> !network.raw().read("sbcp.xt.dlt").isEmpty());
      var letter = network.raw().read("sbcp.xt.dlt").getFirst();
      assertThat(new String(letter.key(), UTF_8))
          .isEqualTo(topic + "-" + where.partition() + "-" + where.offset());
      assertThat(new String(letter.headers().lastHeader("sbcp-refusal").value(), UTF_8))
          .startsWith("TOO_LARGE");
      assertThat(letter.value()).hasSize(Topic.XT.maxMessageBytes());
    } finally {
      limit(topic, Topic.XT.maxMessageBytes());
    }
  }

  /** Kafka's client would unpack the record in every reader, before any check of ours. */
  @Test
  void theBrokerRefusesASmallBatchThatUnpacksToALargeRecord() {
    var settings = factory.settings(QUEUE).producer("raw", Duration.ofSeconds(30), 1);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd");
    try (var raw = new KafkaProducer<byte[], byte[]>(settings)) {
      var zeros = new ProducerRecord<byte[], byte[]>(Topic.VOTE.topicName(), new byte[8 << 20]);
      assertThatThrownBy(() -> raw.send(zeros).get())
          .hasCauseInstanceOf(InvalidRecordException.class);
    }
    assertThat(network.raw().read("sbcp.vote")).isEmpty();
  }

  @Test
  void aSequencerCannotVoteForAnotherChain() throws Exception {
    var writer = closing(factory.join(new Sender.Sequencer(A)).writer("test"));
    var ballot = new Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.MESSAGE_MISSING, ""));
    var vote =
        new Vote(
            new InstanceId(new Slot(1), new SequenceNumber(0)),
            xt(1).id(),
            B,
            new VoteNumber(1),
            ballot);
    assertThatThrownBy(() -> writer.append(OutgoingMessage.of(Topic.VOTE, vote)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(network.raw().read("sbcp.vote")).isEmpty();
  }

  @Test
  void refusesToReadOfAChainWhatIsKeyedByXt() {
    assertThatThrownBy(
            () -> slots.readOf(A, "test", Set.of(Topic.XT), ReadFrom.beginning(), new Collecting()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void refusesTheSlotTopicWithoutItsFilter() {
    assertThatThrownBy(
            () -> slots.read("test", Set.of(Topic.SLOT), ReadFrom.beginning(), new Collecting()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void noServiceOpensAReaderThatTheTableDoesNotName() {
    var clients = factory.join(new Sender.Sequencer(A));
    assertThatThrownBy(
            () -> clients.read("superblocks", Set.of(Topic.SUPERBLOCK), ReadFrom.end(), _ -> {}))
        .hasMessageContaining("sbcp.superblock is not read by sequencer");
  }

  /** Sets how large a record of a topic may be. */
  private static void limit(String topic, int bytes) throws Exception {
    var entry = new ConfigEntry(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(bytes));
    var change = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
    try (var admin = network.raw().admin()) {
      var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      admin.incrementalAlterConfigs(Map.of(resource, change)).all().get();
    }
  }
}
