package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.Verification;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A flood of bad records must not use up the Kafka quota of those who read it. */
@Timeout(180)
@Tag("acceptance")
class DeadLetterFloodIT extends TopicReading {

  @Test
  void allRecordsAreCountedAndOnlySomeAreCopied() {
    var letters =
        closing(new DeadLetters(factory.settings(SLOTS), factory.meters, network.clock()));

    IntStream.range(0, 100).forEach(offset -> put(letters, offset));
    network.clock().advance(Duration.ofSeconds(1));
    put(letters, 100);

    await().untilAsserted(() -> assertThat(copies()).endsWith("sbcp.xt-0-100"));
    assertThat(copies()).hasSize(64 + 1);
    var counters = factory.meters.find("superblock.dead.letters").counters();
    assertThat(counters.stream().mapToDouble(Counter::count).sum()).isEqualTo(101);
  }

  /** The record claims to have had a MiB in Kafka, so that the test need not write that much. */
  private static void put(DeadLetters letters, long offset) {
    var record =
        new ConsumerRecord<>(
            Topic.XT.topicName(),
            0,
            offset,
            0,
            TimestampType.CREATE_TIME,
            0,
            1 << 20,
            new byte[0],
            new byte[1],
            new RecordHeaders(),
            Optional.empty());
    letters.put(
        Topic.XT, record, new Verification.Refused(Verification.Fault.BAD_SIGNATURE, "forged"));
  }

  private static List<String> copies() {
    return network.raw().read(Topic.XT.deadLetterTopicName()).stream()
        .map(letter -> new String(letter.key(), UTF_8))
        .toList();
  }
}
