package network.superblock.runtime.kafka;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.message.InputOffsets;
import network.superblock.runtime.lifecycle.Reason;
import network.superblock.runtime.lifecycle.ServiceStop;
import network.superblock.runtime.lifecycle.UnavailableException;
import network.superblock.runtime.tracing.XtTracer;
import network.superblock.wire.RecordKey;
import network.superblock.wire.Sender;
import network.superblock.wire.Topic;
import network.superblock.wire.envelope.EnvelopeSigner;
import network.superblock.wire.envelope.EnvelopeVerifier;
import network.superblock.wire.envelope.NetworkId;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.MicrometerConsumerListener;

/**
 * Opens writers and readers of the network's topics. To be used when Kafka is there: in an
 * activity's start. Whoever opens one closes it.
 */
public final class TopicClients implements AutoCloseable {

  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(30);
  private static final int PIPELINED = 5;

  private final Identity identity;
  private final ClientSettings settings;
  private final KafkaBroker broker;
  private final Observers observers;
  private final KeysInForce keys;
  private final DeadLetters deadLetters;
  private final SenderClocks clocks;

  /** Whom it writes as, and whom it believes. */
  record Identity(NetworkId network, EnvelopeSigner signer, KeyRing ring) {}

  /** What is told of what happens. */
  record Observers(
      MeterRegistry meters, InstantSource clock, ServiceStop serviceStop, XtTracer tracer) {}

  TopicClients(
      Identity identity, ClientSettings settings, KafkaBroker broker, Observers observers) {
    this.identity = identity;
    this.settings = settings;
    this.broker = broker;
    this.observers = observers;
    this.keys = KeysInForce.latest(identity.ring());
    this.clocks = new SenderClocks(observers.clock(), observers.meters());
    this.deadLetters =
        new DeadLetters(
            settings.producer("dead-letters", DELIVERY_TIMEOUT, PIPELINED), observers.meters());
  }

  /** A writer that keeps trying for half a minute. */
  public TopicWriter writer(String purpose) {
    return writer(purpose, DELIVERY_TIMEOUT);
  }

  /** A writer that keeps trying for so long. */
  public TopicWriter writer(String purpose, Duration deliveryTimeout) {
    return writer(settings.producer(purpose, deliveryTimeout, PIPELINED), false);
  }

  /**
   * A writer of a log: after a record that is not acknowledged in time, nothing more of what was
   * appended gets into the topic, and every further append fails. Open another one to go on.
   */
  public TopicWriter logWriter(String purpose, Duration deliveryTimeout) {
    return writer(settings.producer(purpose, deliveryTimeout, 1), true);
  }

  /**
   * Opens a reader of all partitions of some topics, but not of the slot topic.
   *
   * @throws UnavailableException if Kafka does not answer
   */
  public TopicReader read(String purpose, Set<Topic> topics, ReadFrom from, Receiver receiver) {
    return read(purpose, topics, Optional.empty(), from, receiver);
  }

  /**
   * Opens a reader of what concerns one chain: of a topic that is keyed by chain it reads the
   * chain's partition alone, which may hold records of other chains too.
   *
   * @throws UnavailableException if Kafka does not answer
   */
  public TopicReader readOf(
      ChainId chain, String purpose, Set<Topic> topics, ReadFrom from, Receiver receiver) {
    if (topics.contains(Topic.XT))
      throw new IllegalArgumentException("xTs are not keyed by their chains");
    return read(purpose, topics, Optional.of(chain), from, receiver);
  }

  /**
   * Opens a reader of the slot topic.
   *
   * @throws UnavailableException if Kafka does not answer, or has lost what stood before {@code
   *     from}
   * @throws IllegalArgumentException if the topic does not reach back to {@code from} any more
   */
  public SlotTopicReader readSlots(String purpose, SlotPlace from, SlotReceiver receiver) {
    return slotReader(purpose, from, receiver, _ -> false);
  }

  /**
   * Works like {@link #readSlots}, but stops the service if the topic holds slots and none of them
   * can be verified. A publisher would take such a log for empty or lost.
   */
  public SlotTopicReader readOwnSlots(String purpose, SlotPlace from, SlotReceiver receiver) {
    return slotReader(purpose, from, receiver, RecordOpener::hasRefusedASlotStart);
  }

  private SlotTopicReader slotReader(
      String purpose,
      SlotPlace from,
      SlotReceiver receiver,
      Predicate<RecordOpener> needsSlotStart) {
    var slots = new SlotTopicReader(from, identity.ring(), keys, receiver);
    var span = slotSpan(from);
    var opener = opener(slots.verifier(identity.network()), slots::verified);
    slots.start(
        reader(purpose, span, opener, slots.entries(() -> needsSlotStart.test(opener)), "none"));
    return slots;
  }

  /**
   * Opens the slot topic as it stands in Kafka, for who copies it: nothing is verified or dropped.
   */
  public KafkaConsumer<byte[], byte[]> openSlotTopic(String purpose) {
    var raw = settings.consumer(purpose);
    raw.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    var consumer = new KafkaConsumer<byte[], byte[]>(raw);
    consumer.assign(List.of(new TopicPartition(Topic.SLOT.topicName(), 0)));
    return consumer;
  }

  /**
   * Makes sure that the slot topic still has all that was read of it. Blocks.
   *
   * @param next the offset after the last record that was read
   * @throws UnavailableException if it has lost records, or Kafka does not answer
   */
  public void requireSlotsUpTo(long next) {
    asked(() -> {
      broker.requireSlotsUpTo(next);
      return next;
    });
  }

  /** Where the replicas of this service go on with the slot topic when they start. */
  public SharedSlotPlace sharedSlotPlace(String purpose) {
    return new SharedSlotPlace(broker, group(purpose));
  }

  /**
   * The offset after the last record of each partition of some topics, as it is now.
   *
   * @throws UnavailableException if Kafka does not answer
   */
  public InputOffsets ends(Set<Topic> topics) {
    return new InputOffsets(span(topics, Optional.empty(), ReadFrom.end()).to());
  }

  /**
   * The offset of the oldest record of each partition of some topics, as it is now; 0 where nothing
   * has been cut off.
   *
   * @throws UnavailableException if Kafka does not answer
   */
  public InputOffsets starts(Set<Topic> topics) {
    return new InputOffsets(span(topics, Optional.empty(), ReadFrom.beginning()).from());
  }

  @Override
  public void close() {
    deadLetters.close();
  }

  private TopicReader read(
      String purpose,
      Set<Topic> topics,
      Optional<ChainId> chain,
      ReadFrom from,
      Receiver receiver) {
    requireNoSlotTopic(topics);
    requireReader(topics);
    var span = span(topics, chain, from);
    var reader = reader(purpose, span, opener(verifier(), _ -> {}), receiver, "earliest");
    reader.start();
    return reader;
  }

  private TopicWriter writer(Map<String, Object> producer, boolean stopsAtFailure) {
    return new TopicWriter(identity.signer(), observers, producer, stopsAtFailure);
  }

  private TopicReader reader(
      String purpose,
      TopicReader.Span span,
      RecordOpener opener,
      Receiver receiver,
      String offsetReset) {
    var consumer = settings.consumer(purpose);
    consumer.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, offsetReset);
    var name = settings.clientId(purpose);
    var delivery = new Delivery(name, receiver, observers.serviceStop());
    var consumers = measured(new DefaultKafkaConsumerFactory<>(consumer));
    return new TopicReader(name, span, consumers, opener, delivery);
  }

  private ConsumerFactory<byte[], byte[]> measured(
      DefaultKafkaConsumerFactory<byte[], byte[]> factory) {
    factory.addListener(new MicrometerConsumerListener<>(observers.meters()));
    return factory;
  }

  private EnvelopeVerifier verifier() {
    return new EnvelopeVerifier(identity.network(), keys);
  }

  private RecordOpener opener(EnvelopeVerifier verifier, Consumer<Received> verified) {
    Consumer<Received> noted = received -> clocks.read(received.sender(), received.timestamp());
    return new RecordOpener(
        verifier,
        identity.ring()::refresh,
        deadLetters,
        observers.tracer(),
        noted.andThen(verified));
  }

  private String group(String purpose) {
    var who =
        switch (identity.signer().sender()) {
          case Sender.Sequencer sequencer -> sequencer.id().replace('/', '-');
          case Sender.Publisher publisher -> publisher.role().wireName();
        };
    return identity.network() + "-" + who + "-" + purpose;
  }

  private TopicReader.Span slotSpan(SlotPlace from) {
    var slots = span(EnumSet.of(Topic.SLOT), Optional.empty(), ReadFrom.beginning());
    if (from.equals(SlotPlace.BEGINNING)) return slots;
    var oldest = slots.from().firstEntry();
    KafkaBroker.requireSlotsUpTo(from.next(), slots.to().lastEntry().getValue());
    if (from.next() < oldest.getValue())
      throw new IllegalArgumentException(
          "the slot topic begins at %d: no %d any more".formatted(oldest.getValue(), from.next()));
    return new TopicReader.Span(new TreeMap<>(Map.of(oldest.getKey(), from.next())), slots.to());
  }

  private TopicReader.Span span(Set<Topic> topics, Optional<ChainId> chain, ReadFrom from) {
    return asked(() -> {
      var all = broker.partitionsOf(topics);
      var partitions = chain.map(one -> Partitions.ofKey(RecordKey.of(one), all)).orElse(all);
      var ends = broker.offsets(partitions, OffsetSpec.latest());
      var starts =
          switch (from) {
            case ReadFrom.Beginning _ -> broker.offsets(partitions, OffsetSpec.earliest());
            case ReadFrom.End _ -> ends;
            case ReadFrom.Since(var time) -> since(partitions, time, ends);
            case ReadFrom.Offsets(var next) ->
                named(next, broker.offsets(partitions, OffsetSpec.earliest()));
          };
      return new TopicReader.Span(starts, ends);
    });
  }

  private static <T> T asked(Callable<T> question) {
    try {
      return question.call();
    } catch (UnavailableException e) {
      throw e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnavailableException("interrupted while Kafka was asked", e);
    } catch (Exception e) {
      throw new UnavailableException("Kafka does not answer: " + Reason.of(e), e);
    }
  }

  /** A partition without such a record is read from its end. */
  private SortedMap<String, Long> since(
      Collection<TopicPartition> partitions, Instant time, SortedMap<String, Long> ends)
      throws Exception {
    // Kafka takes a negative time for a command.
    var millis = Math.max(0, time.toEpochMilli());
    var from = broker.offsets(partitions, OffsetSpec.forTimestamp(millis));
    from.replaceAll((partition, offset) -> offset < 0 ? ends.getOrDefault(partition, 0L) : offset);
    return from;
  }

  private static SortedMap<String, Long> named(InputOffsets next, SortedMap<String, Long> oldest) {
    var from = new TreeMap<>(oldest);
    from.replaceAll(
        (partition, offset) -> Math.max(offset, next.next().getOrDefault(partition, offset)));
    return from;
  }

  /** What the table does not name, the service's Kafka user may not read either. */
  private void requireReader(Set<Topic> topics) {
    var role = identity.signer().sender().role();
    for (var topic : topics)
      if (!topic.readers().contains(role))
        throw new IllegalArgumentException(
            topic.topicName() + " is not read by " + role.wireName() + ": see Topic.readers()");
  }

  private static void requireNoSlotTopic(Set<Topic> topics) {
    if (topics.contains(Topic.SLOT))
      throw new IllegalArgumentException("the slot topic is read through its leader filter");
  }
}
