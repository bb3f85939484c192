package network.superblock.service.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.service.kafka.TopicReader.OffsetRange;
import network.superblock.service.lifecycle.ServiceStop;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.tracing.XtTracer;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.MicrometerConsumerListener;

/**
 * Opens writers and readers of the network's topics, which the caller must close. Methods that ask
 * Kafka block, and throw an {@link UnavailableException} if it does not respond.
 */
public final class TopicClients {

  private static final int PIPELINED = 5;
  private static final Map<String, ?> NO_RESET = Map.of("auto.offset.reset", "none");
  private static final Map<String, ?> FROM_OLDEST = Map.of("auto.offset.reset", "earliest");

  private static final Map<String, ?> FROM_NEWEST = Map.of("auto.offset.reset", "latest");

  private final EnvelopeSigner signer;
  private final ClientSettings settings;
  private final KafkaBroker broker;
  private final RefusedWrites refused;
  private final RecordDecoder decoder;
  private final NetworkId network;
  private final KeyRing ring;
  private final XtTracer tracer;
  private final MeterRegistry meters;
  private final InstantSource clock;
  private final ServiceStop serviceStop;
  // The public keys from L1's registry that verify Kafka records. They are the keys valid in the
  // newest slot, or, until a slot has been read, those at the finalized L1 block.
  private volatile SenderKeys keys;

  TopicClients(
      EnvelopeSigner signer,
      ClientSettings settings,
      KafkaBroker broker,
      RefusedWrites refused,
      RecordDecoder decoder,
      NetworkId network,
      KeyRing ring,
      XtTracer tracer,
      MeterRegistry meters,
      InstantSource clock,
      ServiceStop serviceStop) {
    this.signer = signer;
    this.settings = settings;
    this.broker = broker;
    this.refused = refused;
    this.decoder = decoder;
    this.network = network;
    this.ring = ring;
    this.tracer = tracer;
    this.meters = meters;
    this.clock = clock;
    this.serviceStop = serviceStop;
    this.keys = ring.since(Long.MAX_VALUE);
  }

  /** Opens a Kafka writer with a delivery timeout of 30 s. */
  public TopicWriter writer(String purpose) {
    return writer(purpose, Duration.ofSeconds(30));
  }

  public TopicWriter writer(String purpose, Duration deliveryTimeout) {
    var producer = settings.producer(purpose, deliveryTimeout, PIPELINED);
    return new TopicWriter(
        signer, clock, tracer, meters, producer, broker.partitions(), refused, false);
  }

  /** Opens a Kafka writer that leaves no gaps: after one record fails, all later ones fail too. */
  public TopicWriter logWriter(String purpose, Duration deliveryTimeout) {
    var producer = settings.producer(purpose, deliveryTimeout, 1);
    return new TopicWriter(
        signer, clock, tracer, meters, producer, broker.partitions(), refused, true);
  }

  /** Reads all partitions of topics other than the slot topic. */
  public TopicReader read(String purpose, Set<Topic> topics, ReadFrom from, Receiver receiver) {
    requireReadable(topics);
    return read(purpose, broker.range(broker.partitionsOf(topics), from), receiver);
  }

  /**
   * Starts reading the leader's new heartbeat records. Does not block, so it can be called while
   * Kafka is down.
   */
  public TopicReader readHeartbeats(Receiver receiver) {
    // Start at an out-of-range offset, which makes the Kafka consumer jump to the topic's end.
    var beyond = new TreeMap<>(Map.of(Topic.HEARTBEAT.topicName() + "-0", Long.MAX_VALUE));
    var range = new OffsetRange(beyond, new TreeMap<>());
    return start(
        "heartbeats", range, FROM_NEWEST, record -> decoder.decode(record, keys), receiver);
  }

  TopicReader read(String purpose, OffsetRange range, Receiver receiver) {
    return start(purpose, range, FROM_OLDEST, record -> decoder.decode(record, keys), receiver);
  }

  /** Reads one rollup's partition of each Kafka topic, which other rollups may share. */
  public TopicReader readOf(
      ChainId chain, String purpose, Set<Topic> topics, ReadFrom from, Receiver receiver) {
    if (topics.contains(Topic.XT)) {
      throw new IllegalArgumentException("xTs are not keyed by their chains");
    }
    requireReadable(topics);
    var partitions = new ArrayList<TopicPartition>();
    for (var topic : topics) {
      var partition =
          TopicWriter.partitionOf(RecordKey.of(chain), topic.partitions(broker.partitions()));
      partitions.add(new TopicPartition(topic.topicName(), partition));
    }
    return read(purpose, broker.range(partitions, from), receiver);
  }

  /**
   * Reads the slot topic.
   *
   * @throws UnavailableException if the topic has lost records and now ends before {@code from}
   * @throws IllegalArgumentException if retention has deleted the record at {@code from}
   */
  public TopicReader readSlots(String purpose, SlotLogPosition from, SlotReceiver receiver) {
    var filter = new SlotFilter(from, decoder, ring, receiver, changed -> keys = changed, false);
    return start(purpose, broker.slotRange(from), NO_RESET, filter::decode, filter);
  }

  /**
   * Reads the slot topic for slot-service. If the topic has records that start a slot, but none
   * passes verification, stops the service, which would otherwise take the network for a new one.
   */
  public TopicReader readOwnSlots(String purpose, SlotLogPosition from, SlotReceiver receiver) {
    var filter = new SlotFilter(from, decoder, ring, receiver, changed -> keys = changed, true);
    return start(purpose, broker.slotRange(from), NO_RESET, filter::decode, filter);
  }

  /**
   * Returns the position {@code count} records before the slot topic's end. A reader that starts
   * there skips all records until the next one that announces a leader, because it cannot tell
   * whose records to accept.
   */
  public SlotLogPosition beforeLastSlotRecords(long count) {
    var all = broker.slotRange(SlotLogPosition.BEGINNING);
    var next = all.to().firstEntry().getValue() - count;
    return next > all.from().firstEntry().getValue()
        ? new SlotLogPosition(next, Optional.empty(), 0)
        : SlotLogPosition.BEGINNING;
  }

  /** Opens a plain consumer of the slot topic, which neither verifies nor drops records. */
  public Consumer<byte[], byte[]> openSlotTopic(String purpose) {
    var raw = settings.consumer(purpose);
    raw.putAll(NO_RESET);
    var consumer = new QuickClosingConsumers(raw).createConsumer();
    consumer.assign(List.of(KafkaBroker.SLOTS));
    return consumer;
  }

  /** Throws an {@link UnavailableException} if the slot topic ends before offset {@code next}. */
  public void requireSlotsUpTo(long next) {
    broker.requireSlotsUpTo(next);
  }

  /** Returns the checkpoint store from which this service's replicas resume the slot topic. */
  public SharedSlotLogPosition sharedSlotPosition(String purpose) {
    var owner =
        switch (signer.sender()) {
          case Sender.Sequencer sequencer -> sequencer.id().replace('/', '-');
          case Sender.Publisher publisher -> publisher.role().wireName();
        };
    return new SharedSlotLogPosition(broker, network + "-" + owner + "-" + purpose);
  }

  /** Returns the offset after the last record of each partition. */
  public InputOffsets ends(Set<Topic> topics) {
    return new InputOffsets(broker.offsets(broker.partitionsOf(topics), OffsetSpec.latest()));
  }

  /** Returns the offset of the oldest record of each partition. */
  public InputOffsets starts(Set<Topic> topics) {
    return new InputOffsets(broker.offsets(broker.partitionsOf(topics), OffsetSpec.earliest()));
  }

  private TopicReader start(
      String purpose,
      OffsetRange range,
      Map<String, ?> overrides,
      Function<ConsumerRecord<byte[], byte[]>, Optional<ReceivedRecord>> decode,
      Receiver receiver) {
    var consumer = settings.consumer(purpose);
    consumer.putAll(overrides);
    var consumers = new QuickClosingConsumers(consumer);
    consumers.addListener(new MicrometerConsumerListener<>(meters));
    var name = settings.clientId(purpose);
    return new TopicReader(
            name, range, consumers, record -> decodeWith(decode, record), receiver, serviceStop)
        .start();
  }

  /**
   * Decodes a record. A newer format stops a publisher service. A sequencer waits instead, as in an
   * outage of the publisher, because no record may stop its rollup.
   */
  private Optional<ReceivedRecord> decodeWith(
      Function<ConsumerRecord<byte[], byte[]>, Optional<ReceivedRecord>> decode,
      ConsumerRecord<byte[], byte[]> record) {
    try {
      var received = decode.apply(record);
      broker.noteRecordRead();
      return received;
    } catch (RecordDecoder.NewerFormatException e) {
      throw signer.sender() instanceof Sender.Sequencer
          ? new UnavailableException("a record cannot be read", e)
          : e;
    }
  }

  /**
   * Throws if this service's role may not read the topics. This repeats Kafka's ACLs, so that tests
   * without ACLs catch violations too. Also rejects the slot topic, which has its own reader.
   */
  private void requireReadable(Set<Topic> topics) {
    if (topics.contains(Topic.SLOT)) {
      throw new IllegalArgumentException("the slot topic is read through its leader filter");
    }
    var role = signer.sender().role();
    for (var topic : topics) {
      if (!topic.readers().contains(role)) {
        throw new IllegalArgumentException(
            topic.topicName() + " is not read by " + role.wireName() + ": see Topic.readers()");
      }
    }
  }

  /** Creates Kafka consumers that close without waiting, since they have no offsets to commit. */
  private static final class QuickClosingConsumers
      extends DefaultKafkaConsumerFactory<byte[], byte[]> {

    QuickClosingConsumers(Map<String, Object> settings) {
      super(settings);
    }

    @Override
    protected Consumer<byte[], byte[]> createRawConsumer(Map<String, Object> settings) {
      return new ExtendedKafkaConsumer(settings) {
        @Override
        public void close() {
          close(CloseOptions.timeout(Duration.ZERO));
        }
      };
    }
  }
}
