package network.superblock.gateway.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.superblock.ethereum.ChainId;
import network.superblock.gateway.GatewayNode;
import network.superblock.gateway.postgres.KafkaRecordRepository;
import network.superblock.gateway.postgres.ReaderPosition;
import network.superblock.messages.Topic;
import network.superblock.messages.log.LogPosition;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.protocol.message.PreconfirmationRecord;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.kafka.ReadFrom;
import network.superblock.service.kafka.TopicClients;
import network.superblock.service.kafka.TopicProperties;
import network.superblock.service.kafka.TopicReader;
import network.superblock.service.lifecycle.Outage;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.ServiceTask;
import network.superblock.service.lifecycle.Threads;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.postgres.TopicPositions;
import network.superblock.service.settings.OnNetwork;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

/** Relays preconfirmations between Kafka and each chain's gossip node. */
@Component
@Order(1)
@Conditional(OnNetwork.class)
final class KafkaBridge implements ServiceTask {

  private static final Set<Topic> TOPICS = Set.of(Topic.PRECONF_COMMITMENT, Topic.PRECONF_TXLIST);
  private static final String PURPOSE = "preconfirmations";

  /** Kafka offsets are saved after this many records. A restart gossips the later records again. */
  private static final int MAX_UNSAVED_RECORDS = 32;

  private final GatewayNode gateway;
  private final TopicClients clients;
  private final TopicProperties topics;
  private final Optional<KafkaRecordRepository> records;
  private final Optional<TopicPositions> positions;
  private final InstantSource clock;
  private final MeterRegistry meters;
  private final ServiceStop serviceStop;
  private final Map<ChainId, KafkaToGossip> publishers = new TreeMap<>();
  private final List<Runnable> closers = new ArrayList<>();
  private LogPosition position = LogPosition.START;
  private int unsaved;

  KafkaBridge(
      GatewayNode gateway,
      TopicClients clients,
      TopicProperties topics,
      Optional<KafkaRecordRepository> records,
      Optional<TopicPositions> positions,
      InstantSource clock,
      MeterRegistry meters,
      ServiceStop serviceStop) {
    this.gateway = gateway;
    this.clients = clients;
    this.topics = topics;
    this.records = records;
    this.positions = positions;
    this.clock = clock;
    this.meters = meters;
    this.serviceStop = serviceStop;
  }

  @Override
  public synchronized void start() {
    try {
      open();
    } catch (RuntimeException e) {
      stop();
      throw Outage.is(e) ? new UnavailableException("the bridge cannot start", e) : e;
    }
  }

  @Override
  public synchronized void stop() {
    closers.forEach(Runnable::run);
    closers.clear();
  }

  private void open() {
    var known = new LinkedHashMap<PreconfirmationSdk, KnownRecords>();
    for (var sdk : gateway.chains().values()) {
      var chain = sdk.config().chain();
      var ids = new KnownRecords(chain, records, topics.retention(), clock);
      known.put(sdk, ids);
      publishers.put(chain, new KafkaToGossip(sdk, gateway.publishes(chain), ids, meters, clock));
    }
    var stored = ReaderPosition.open(positions, PURPOSE);
    position = stored.start();
    var from = ReadFrom.offsets(position.others());
    var reader =
        clients.read(PURPOSE, TOPICS, from, batch -> receive(batch, known.values(), stored));
    closers.add(reader::close);
    var writer = clients.writer(PURPOSE);
    known.forEach((sdk, ids) -> {
      var copier = new GossipToKafka(sdk, ids, writer, () -> readToEnd(reader), meters);
      var thread =
          Thread.ofPlatform().daemon().name("gossip-to-kafka").start(() -> copier.run(serviceStop));
      closers.add(() -> Threads.stop(thread));
    });
    closers.add(writer::close);
  }

  private void receive(
      List<ReceivedRecord> batch, Collection<KnownRecords> known, ReaderPosition stored)
      throws InterruptedException {
    var byChain =
        batch.stream()
            .collect(Collectors.groupingBy(it -> ((PreconfirmationRecord) it.message()).chain()));
    for (var chain : new TreeMap<>(byChain).entrySet()) {
      var publisher = publishers.get(chain.getKey());
      if (publisher != null) {
        publisher.receive(chain.getValue());
      } else {
        meters
            .counter("p2p_kafka_read", "outcome", "other_chain")
            .increment(chain.getValue().size());
      }
    }
    for (var record : batch) {
      position = position.after(record);
    }
    unsaved += batch.size();
    if (unsaved < MAX_UNSAVED_RECORDS) {
      return;
    }
    known.forEach(KnownRecords::save);
    Failpoints.reach("p2p-gateway.records-saved");
    stored.saver().accept(position);
    unsaved = 0;
  }

  private InputOffsets readToEnd(TopicReader reader) throws InterruptedException {
    var ends = clients.ends(TOPICS);
    reader.awaitRead(ends);
    return ends;
  }
}
