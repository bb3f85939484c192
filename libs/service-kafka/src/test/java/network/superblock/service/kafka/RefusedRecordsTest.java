package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.superblock.service.kafka.TestNetwork.A;
import static network.superblock.service.kafka.TestNetwork.B;
import static network.superblock.service.kafka.TestNetwork.outgoing;
import static network.superblock.service.kafka.TestNetwork.xt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.VoteRefusal;
import network.superblock.testkit.RawTopics;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What nobody may write and what no reader takes. */
@Timeout(60)
class RefusedRecordsTest extends TopicReading {

  @Test
  void putsAsideWhatIsForgedOrUnreadableAndGoesOn() throws Exception {
    var writer = closing(queue.writer("test"));
    writer.append(outgoing(1)).get();
    var stranger =
        network.clients(
            new Sender.Publisher(Role.XT_QUEUE_SERVICE, "a"), TestNetwork.newKey(), Map.of());
    closing(stranger.writer("forged")).append(outgoing(2)).get();
    try (var raw =
        new KafkaProducer<byte[], byte[]>(
            network.settings(QUEUE, Map.of()).producer("raw", Duration.ofSeconds(30), 1))) {
      raw.send(new ProducerRecord<>(Topic.XT.topicName(), 0, null, "garbage".getBytes(UTF_8)))
          .get();
      raw.send(new ProducerRecord<>(Topic.XT.topicName(), 0, null, null)).get();
    }
    writer.append(outgoing(3)).get();

    var collecting = new Collecting();
    var reader = read(Set.of(Topic.XT), here, collecting);
    reader.caughtUp().toCompletableFuture().get(20, TimeUnit.SECONDS);
    assertThat(collecting.all)
        .extracting(ReceivedRecord::message)
        .containsExactlyInAnyOrder(xt(1), xt(3));
    assertThat(network.keys.refreshed).hasValue(1);
    await().until(() -> network.dump("sbcp.xt.dlt").size() == 3);
    assertThat(network.dump("sbcp.xt.dlt"))
        .extracting(
            letter -> new String(letter.headers().lastHeader("sbcp-refusal").value(), UTF_8))
        .anyMatch(reason -> reason.startsWith("UNKNOWN_KEY"))
        .anyMatch(reason -> reason.startsWith("BAD_HEADER"))
        .anyMatch(reason -> reason.startsWith("MALFORMED"));
    assertThat(network.dump("sbcp.xt.dlt")).allMatch(letter -> letter.value() != null);
    for (var reason : List.of("unknown_key", "bad_header", "malformed")) {
      assertThat(
              network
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
  void putsAsideTheBeginningOfWhatIsTooLarge() throws Exception {
    var topic = Topic.XT.topicName();
    var larger = 3 * Topic.XT.maxMessageBytes();
    network.limit(topic, larger);
    try (var raw = new RawTopics(network.servers())) {
      var large = new ProducerRecord<byte[], byte[]>(topic, new byte[larger - 1024]);
      // The broker learns of the new limit a little after the controller has confirmed it.
      var where =
          await()
              .atMost(Duration.ofSeconds(30))
              .ignoreExceptionsMatching(e -> e.getCause() instanceof RecordTooLargeException)
              .until(() -> raw.write(large), Objects::nonNull);
      closing(queue.writer("test")).append(outgoing(4)).get();

      var collecting = new Collecting();
      var reader = read(Set.of(Topic.XT), here, collecting);
      reader.caughtUp().toCompletableFuture().get(20, TimeUnit.SECONDS);
      assertThat(collecting.all).extracting(ReceivedRecord::message).containsExactly(xt(4));
      await().until(() -> !network.dump("sbcp.xt.dlt").isEmpty());
      var letter = network.dump("sbcp.xt.dlt").getFirst();
      assertThat(new String(letter.key(), UTF_8))
          .isEqualTo(topic + "-" + where.partition() + "-" + where.offset());
      assertThat(new String(letter.headers().lastHeader("sbcp-refusal").value(), UTF_8))
          .startsWith("TOO_LARGE");
      assertThat(letter.value()).hasSize(Topic.XT.maxMessageBytes());
    } finally {
      network.limit(topic, Topic.XT.maxMessageBytes());
    }
  }

  /** Kafka's client would unpack the record in every reader, before any check of ours. */
  @Test
  void theBrokerRefusesASmallBatchThatUnpacksToALargeRecord() {
    var settings = network.settings(QUEUE, Map.of()).producer("raw", Duration.ofSeconds(30), 1);
    settings.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, "zstd");
    try (var raw = new KafkaProducer<byte[], byte[]>(settings)) {
      var zeros = new ProducerRecord<byte[], byte[]>(Topic.VOTE.topicName(), new byte[8 << 20]);
      assertThatThrownBy(() -> raw.send(zeros).get())
          .hasCauseInstanceOf(InvalidRecordException.class);
    }
    assertThat(network.dump("sbcp.vote")).isEmpty();
  }

  @Test
  void aSequencerCannotVoteForAnotherChain() throws Exception {
    var writer = closing(network.join(new Sender.Sequencer(A)).writer("test"));
    var ballot = new Vote.Ballot.Abort(new VoteRefusal(VoteRefusal.Cause.MESSAGE_MISSING, ""));
    var vote =
        new Vote(
            new InstanceId(new Slot(1), new SequenceNumber(0)),
            xt(1).id(),
            B,
            new VoteNumber(1),
            ballot);
    assertThatThrownBy(() -> writer.append(OutgoingMessage.of(Topic.VOTE, vote)))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(network.dump("sbcp.vote")).isEmpty();
  }

  @Test
  void refusesToReadOfAChainWhatIsKeyedByXt() {
    assertThatThrownBy(() -> slots.readOf(A, "test", Set.of(Topic.XT), here, new Collecting()))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void refusesTheSlotTopicWithoutItsFilter() {
    assertThatThrownBy(
            () -> slots.read("test", Set.of(Topic.SLOT), ReadFrom.beginning(), new Collecting()))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
