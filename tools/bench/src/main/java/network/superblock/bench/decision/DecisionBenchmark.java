package network.superblock.bench.decision;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.bench.Benchmark;
import network.superblock.bench.RunFraction;
import network.superblock.bench.kafka.BackgroundConsumer;
import network.superblock.bench.kafka.Clients;
import network.superblock.bench.report.CpuTime;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;
import network.superblock.bench.report.Target;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Decoding;
import network.superblock.messages.MessageCodec;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;

/** Measures how many xTs slot-service decides on real Kafka when the sequencers vote at once. */
public final class DecisionBenchmark implements Benchmark {

  private static final int XTS = 40_000;
  private static final int BUNDLE_SIZE = 256;
  private static final int TRANSACTION_BYTES = 200;
  private static final Duration SLOT = Duration.ofMinutes(20);

  private final BlockingQueue<Decision> decisions = new LinkedBlockingQueue<>();

  @Override
  public void run(RunFraction fraction, Results results) throws Exception {
    // One slot holds too few xTs for the compiler to finish, so a first network warms it up.
    results.tell("  warms up");
    var _ = measure(fraction);
    measure(fraction).forEach(results::add);
  }

  private List<Measurement> measure(RunFraction fraction) throws Exception {
    var slot = new CompletableFuture<Slot>();
    // An offer names its slot. One long slot lets us sign all offers before the measurement.
    var genesis = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    var schedule = new SlotSchedule(genesis, SLOT, SLOT.dividedBy(2), Duration.ofSeconds(3));
    try (var broker = EmbeddedKafka.start(KafkaOptions.temporary());
        var _ = BenchedSlotService.start(broker.bootstrapServers(), schedule);
        var rollups = new ScriptedRollups(broker.bootstrapServers());
        var _ = readLog(broker.bootstrapServers(), rollups, slot)) {
      var open = slot.get(1, TimeUnit.MINUTES);
      var bundles = Math.ceilDiv(fraction.of(XTS), BUNDLE_SIZE);
      decide(offers(open, 0, bundles, rollups), rollups);
      var offers = offers(open, bundles, bundles, rollups);
      var xts = bundles * BUNDLE_SIZE;
      var processor = CpuTime.millis();
      var begin = System.nanoTime();
      decide(offers, rollups);
      var rate = xts * 1e9 / (System.nanoTime() - begin);
      return List.of(
          Measurement.of("decision.rate", "scripted sequencers, decided xTs, 1 pair", rate, "/s")
              .against(Target.atLeast(5_000)),
          Measurement.of(
              "decision.processor",
              "  processor time for each, with Kafka and the script",
              (CpuTime.millis() - processor) / xts,
              "ms"));
    }
  }

  private BackgroundConsumer readLog(
      String kafka, ScriptedRollups rollups, CompletableFuture<Slot> slot) {
    var consumer = Clients.consumerFromEnd(kafka, "log", List.of(Topic.SLOT.topicName()));
    consumer.seekToBeginning(consumer.assignment());
    return BackgroundConsumer.start(
        consumer,
        "log",
        record -> {
          if (MessageCodec.decode(Bytes.of(record.value())) instanceof Decoding.Decoded decoded) {
            read(decoded.message(), rollups, slot);
          }
        });
  }

  private void read(ProtocolMessage record, ScriptedRollups rollups, CompletableFuture<Slot> slot) {
    switch (record) {
      case SlotRecord.Opens opens -> {
        rollups.makeBlocks();
        slot.complete(opens.slot());
      }
      case SlotRecord.StartSc start -> rollups.vote(start);
      case SlotRecord.Decided end -> decisions.add(end.decision());
      default -> {}
    }
  }

  /** Makes one offer at a time, as the queue does. */
  private void decide(List<SignedRecord> offers, ScriptedRollups rollups)
      throws InterruptedException {
    for (var offer : offers) {
      rollups.offer(offer);
      var decision = decisions.poll(1, TimeUnit.MINUTES);
      if (decision == null || !decision.isCommit()) {
        throw new IllegalStateException(
            "a bundle ended with %s; failed writes: %s".formatted(decision, rollups.failures()));
      }
    }
  }

  private static List<SignedRecord> offers(
      Slot slot, int first, int count, ScriptedRollups rollups) {
    return IntStream.range(first, first + count)
        .parallel()
        .mapToObj(sequence -> {
          var xts = Stream.generate(DecisionBenchmark::xt).limit(BUNDLE_SIZE).toList();
          var instance = new InstanceId(slot, new SequenceNumber(sequence));
          return rollups.signed(new XtOffer(instance, Bundle.of(xts)));
        })
        .toList();
  }

  private static XtRequest xt() {
    return new XtRequest(Participants.CHAINS.stream().map(DecisionBenchmark::leg).toList());
  }

  private static TransactionRequest leg(ChainId chain) {
    var content = new byte[TRANSACTION_BYTES];
    ThreadLocalRandom.current().nextBytes(content);
    return new TransactionRequest(chain, List.of(Bytes.of(content)));
  }
}
