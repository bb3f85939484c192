package network.superblock.bench.scale;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import network.superblock.bench.kafka.BackgroundConsumer;
import network.superblock.bench.kafka.Clients;
import network.superblock.bench.network.Submissions;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Polling;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.Transaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.binding.XtBuilder;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.service.kafka.TopicWriter;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;

/**
 * Simulates the sequencers of all active rollups, and users who submit about one xT per second. All
 * sequencers share one Kafka producer and one consumer.
 */
final class ScriptedLoad implements AutoCloseable {

  /**
   * The interval between xTs: just under the block time, so they arrive at all phases of a block.
   */
  private static final Duration BETWEEN_XTS = Duration.ofMillis(970);

  private static final Duration JOINING = Duration.ofMinutes(2);
  private static final Address MAILBOX = ChainSetup.ON_ROLLUPS.mailbox();
  private static final BlockRef ANCHOR = new BlockRef(new BlockNumber(0), AbiWord.of(1));
  private static final Wei GWEI = Wei.of(1_000_000_000);

  private final NetworkId network;
  private final SlotSchedule schedule;
  private final ScriptedBlocks blocks;
  private final NodeClient l1;
  private final SuperblockClient queue;
  private final KafkaProducer<byte[], byte[]> producer;
  private final BackgroundConsumer reader;
  private final FundedAccounts accounts = new FundedAccounts();
  private final ScheduledExecutorService timers = Executors.newScheduledThreadPool(2);
  private final List<Rollup> registered = new CopyOnWriteArrayList<>();
  private final Map<ChainId, ScriptedSequencer> sequencers = new ConcurrentHashMap<>();
  private final Map<Hash32, Instant> sentAt = new ConcurrentHashMap<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private final AtomicInteger xts = new AtomicInteger();
  private volatile Timeliness timeliness = new Timeliness();

  ScriptedLoad(NetworkFacts facts, PublisherProcesses publisher) throws IOException {
    this.network = new NetworkId(facts.id());
    this.schedule = facts.schedule();
    this.blocks = new ScriptedBlocks(MAILBOX, schedule);
    this.l1 = publisher.l1Client();
    this.queue = Submissions.connect(publisher.http(PublisherRole.XT_QUEUE_SERVICE));
    this.producer = Clients.producer(publisher.kafka(), "sequencers");
    var topics = List.of(Topic.SLOT.topicName(), Topic.BLOCK_VERDICT.topicName());
    this.reader =
        BackgroundConsumer.start(
            Clients.consumerFromEnd(publisher.kafka(), "sequencers", topics),
            "sequencers",
            record -> noteFailure(() -> read(record)));
    // The simulated sequencers all send their blocks at each whole second, as real ones do.
    repeat(
        Duration.ofMillis(1010 - System.currentTimeMillis() % 1000),
        Duration.ofSeconds(1),
        () -> sequencers.values().forEach(each -> each.sendDueBlocks(Instant.now())));
    repeat(BETWEEN_XTS, BETWEEN_XTS, this::sendXt);
  }

  /** Registers rollups on L1 until there are {@code count}, and waits until all are active. */
  void growTo(int count) {
    var added = IntStream.range(registered.size(), count).mapToObj(Rollup::number).toList();
    registered.addAll(added);
    ChainSetup.register(l1, added.stream().map(this::registration).toList(), Set.of());
    if (!Polling.until(JOINING, () -> sequencers.size() == count)) {
      throw new IllegalStateException(
          "no slot names all %d rollups".formatted(count), failure.get());
    }
  }

  private RegisteredRollup registration(Rollup rollup) {
    return ChainSetup.registration(rollup, RollupKind.STANDALONE, ANCHOR, accounts.endpoint());
  }

  /**
   * Measures the publisher's latencies for the given time.
   *
   * @throws IllegalStateException if a block was ever rejected, or the load generator failed
   */
  Timeliness watch(Duration time) throws InterruptedException {
    var watched = new Timeliness();
    timeliness = watched;
    Thread.sleep(time);
    timeliness = new Timeliness();
    if (failure.get() != null) {
      throw new IllegalStateException("the scripted rollups have failed", failure.get());
    }
    return watched;
  }

  private void read(ConsumerRecord<byte[], byte[]> record) {
    if (!(MessageCodec.decode(Bytes.of(record.value())) instanceof Decoding.Decoded decoded)) {
      throw new IllegalStateException("a record of " + record.topic() + " cannot be read");
    }
    var now = Instant.now();
    switch (decoded.message()) {
      case SlotRecord.Opens opens ->
          registered.stream()
              .filter(rollup -> opens.opening().headOf(rollup.chain()).isPresent())
              .forEach(
                  rollup -> sequencers.computeIfAbsent(rollup.chain(), _ -> start(rollup, now)));
      case SlotRecord.StartSc start ->
          start
              .bundle()
              .chains()
              .forEach(chain -> requireNonNull(sequencers.get(chain)).vote(start));
      case SlotRecord.Decided decided -> {
        sequencers.values().forEach(each -> each.decided(decided, now));
        if (decided.decision().isCommit()) {
          timeliness.committedXts.addAndGet(decided.xts().size());
        }
      }
      case SlotRecord.RequestSeal seal ->
          timeliness.seals.add(nanos(schedule.cutoverOf(seal.slot()), now));
      case SlotRecord.SlotClosed closed ->
          timeliness.closings.add(nanos(schedule.cutoverOf(closed.slot()), now));
      case BlockVerdict.Accepted accepted -> {
        var sent = sentAt.remove(accepted.hash());
        // Measure only a block's first verdict, because the block store may send it again.
        if (sent != null) {
          timeliness.verdicts.add(nanos(sent, now));
          timeliness.acceptedBlocks.incrementAndGet();
        }
      }
      case BlockVerdict.Rejected rejected -> throw new IllegalStateException(rejected.toString());
      default -> {}
    }
  }

  private ScriptedSequencer start(Rollup rollup, Instant now) {
    var sender = new Sender.Sequencer(rollup.chain());
    var key = rollup.sequencer().signingKey();
    var signer = new EnvelopeSigner(network, sender, key);
    var heads = new HeadDomain(network);
    return new ScriptedSequencer(
        rollup.chain(),
        ANCHOR,
        now,
        blocks,
        (topic, message) ->
            write(
                signer,
                topic,
                message instanceof L2Block block
                    ? heads.sign(block, HeadSignature.UNKNOWN_ROOTS, key)
                    : message));
  }

  private void write(EnvelopeSigner signer, Topic topic, ProtocolMessage message) {
    var signed = signer.sign(topic, message);
    var now = Instant.now();
    if (message instanceof L2Block block) {
      sentAt.put(block.hash(), now);
    }
    var _ =
        producer.send(
            TopicWriter.toKafka(signed, Topic.DEFAULT_PARTITIONS, now),
            (_, error) -> failure.compareAndSet(null, error));
  }

  /** Sends one xT of the benchmark's load from a new account, to each pair of rollups in turn. */
  private void sendXt() {
    var pairs = sequencers.size() / 2;
    if (pairs == 0) {
      return;
    }
    var number = xts.getAndIncrement();
    var key = DevKey.named("scripted user " + number).signingKey();
    var call =
        Transaction.call(0, 200_000, GWEI.times(2), GWEI, key.address(), Bytes.of(new byte[100]));
    var first = 2 * (number % pairs);
    var xt =
        new XtBuilder(network, MAILBOX, Instant.now().plus(Duration.ofMinutes(10)))
            .add(registered.get(first).chain(), key, call)
            .add(registered.get(first + 1).chain(), key, call);
    try {
      var _ = Submissions.tryToSubmit(queue, xt.sign());
    } catch (ApiException.Unreachable _) {
      // Ignore a failed submission: the benchmark reports it as a lower commit rate.
    }
  }

  private void repeat(Duration first, Duration period, Runnable task) {
    var _ =
        timers.scheduleAtFixedRate(
            () -> noteFailure(task), first.toNanos(), period.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void noteFailure(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      failure.compareAndSet(null, e);
    }
  }

  private static long nanos(Instant from, Instant to) {
    return Duration.between(from, to).toNanos();
  }

  @Override
  public void close() {
    timers.close();
    reader.close();
    producer.close();
    accounts.close();
  }
}
