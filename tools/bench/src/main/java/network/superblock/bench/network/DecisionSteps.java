package network.superblock.bench.network;

import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.bench.kafka.Clients;
import network.superblock.bench.report.Latencies;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import org.apache.kafka.clients.consumer.KafkaConsumer;

/**
 * Breaks down the latency of xTs that ran one at a time, using Kafka record timestamps. Reads the
 * records afterwards, so it does not slow the xTs. Not thread-safe.
 */
public final class DecisionSteps implements AutoCloseable {

  /** When a benchmark client sent an xT, saw it admitted to the queue, and read its decision. */
  public record Timeline(Instant sentAt, Instant admittedAt, Instant decisionReadAt) {}

  /**
   * A phase in an xT's latency breakdown. Each phase ends when the last Kafka record of that phase,
   * such as the last vote, is written.
   */
  private enum Step {
    PLAN,
    START,
    VOTES,
    VERDICTS,
    DECISION
  }

  private final KafkaConsumer<byte[], byte[]> consumer;

  /** Starts at the topics' end offsets, so only xTs sent from now on are measured. */
  public DecisionSteps(String kafka) {
    var topics = Stream.of(Topic.XT, Topic.SLOT, Topic.VOTE, Topic.BLOCK_VERDICT);
    this.consumer = Clients.consumerFromEnd(kafka, "steps", topics.map(Topic::topicName).toList());
  }

  /**
   * Formats the median duration of each phase of the xTs, in ms. A phase is omitted if this version
   * cannot decode its Kafka records.
   */
  public String describe(List<Timeline> xts) {
    var ends = readEnds();
    var admission = new Latencies();
    var steps = new EnumMap<Step, Latencies>(Step.class);
    for (var xt : xts) {
      admission.add(Duration.between(xt.sentAt(), xt.admittedAt()).toNanos());
      var last = xt.admittedAt();
      for (var step : ends.entrySet()) {
        var end = step.getValue().floor(xt.decisionReadAt());
        if (end != null && end.isAfter(xt.sentAt())) {
          var took = Duration.between(last, end).toNanos();
          steps.computeIfAbsent(step.getKey(), _ -> new Latencies()).add(took);
          last = end;
        }
      }
    }
    var text = new StringJoiner(", ").add("admission %.0f".formatted(admission.median()));
    steps.forEach((step, times) ->
        text.add("%s %.0f".formatted(step.name().toLowerCase(Locale.ROOT), times.median())));
    return text.toString();
  }

  private Map<Step, NavigableSet<Instant>> readEnds() {
    var ends = new EnumMap<Step, NavigableSet<Instant>>(Step.class);
    var offsets = consumer.endOffsets(consumer.assignment()).entrySet();
    while (offsets.stream().anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
      for (var record : consumer.poll(Duration.ofSeconds(1))) {
        var at = Instant.ofEpochMilli(record.timestamp());
        stepOf(Bytes.of(record.value()))
            .ifPresent(step -> ends.computeIfAbsent(step, _ -> new TreeSet<>()).add(at));
      }
    }
    return ends;
  }

  private static Optional<Step> stepOf(Bytes record) {
    if (!(MessageCodec.decode(record) instanceof Decoding.Decoded decoded)) {
      return Optional.empty();
    }
    return switch (decoded.message()) {
      case XtOffer _ -> Optional.of(Step.PLAN);
      case SlotRecord.StartSc _ -> Optional.of(Step.START);
      case Vote _ -> Optional.of(Step.VOTES);
      case BlockVerdict.CandidateAccepted _ -> Optional.of(Step.VERDICTS);
      case SlotRecord.Decided _ -> Optional.of(Step.DECISION);
      default -> Optional.empty();
    };
  }

  @Override
  public void close() {
    consumer.close();
  }
}
