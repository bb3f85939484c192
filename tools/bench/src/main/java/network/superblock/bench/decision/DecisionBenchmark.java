package network.superblock.bench.decision;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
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
import network.superblock.protocol.Slot;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.TransactionRequest;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.slot.Lane;

/** Measures how many xTs slot-service decides on real Kafka when the sequencers vote at once. */
public final class DecisionBenchmark implements Benchmark {

  private static final int XTS = 40_000;
  private static final int OPEN_OFFERS = 768;
  private static final int TRANSACTION_BYTES = 200;
  private static final Duration SLOT = Duration.ofMinutes(20);

  private final Semaphore room = new Semaphore(OPEN_OFFERS);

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
      decide(offers(open, fraction.of(XTS), rollups), rollups);
      var offers = offers(open, fraction.of(XTS), rollups);
      var processor = CpuTime.millis();
      var begin = System.nanoTime();
      decide(offers, rollups);
      var rate = offers.size() * 1e9 / (System.nanoTime() - begin);
      return List.of(
          Measurement.of("decision.rate", "scripted sequencers, decided xTs, 1 pair", rate, "/s")
              .against(Target.atLeast(5_000)),
          Measurement.of(
              "decision.processor",
              "  processor time for each, with Kafka and the script",
              (CpuTime.millis() - processor) / offers.size(),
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
      case SlotRecord.Decided end when !end.putsOff() -> room.release(end.xts().size());
      default -> {}
    }
  }

  private void decide(List<SignedRecord> offers, ScriptedRollups rollups)
      throws InterruptedException {
    for (var offer : offers) {
      awaitRoom(1, rollups);
      rollups.offer(offer);
    }
    awaitRoom(OPEN_OFFERS, rollups);
    room.release(OPEN_OFFERS);
  }

  private void awaitRoom(int offers, ScriptedRollups rollups) throws InterruptedException {
    if (!room.tryAcquire(offers, 1, TimeUnit.MINUTES)) {
      throw new IllegalStateException(
          "no decision for a minute; failed writes: " + rollups.failures());
    }
  }

  private static List<SignedRecord> offers(Slot slot, int count, ScriptedRollups rollups) {
    var now = Instant.now();
    return IntStream.range(0, count)
        .parallel()
        .mapToObj(rank -> {
          var xt = new XtRequest(Participants.CHAINS.stream().map(DecisionBenchmark::leg).toList());
          return rollups.signed(
              new XtOffer(
                  slot, 0, xt, xt.id(), rank, now, now.plus(SLOT), List.of(), Lane.ESTABLISHED));
        })
        .toList();
  }

  private static TransactionRequest leg(ChainId chain) {
    var content = new byte[TRANSACTION_BYTES];
    ThreadLocalRandom.current().nextBytes(content);
    return new TransactionRequest(chain, List.of(Bytes.of(content)));
  }
}
