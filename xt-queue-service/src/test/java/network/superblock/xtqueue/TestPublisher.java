package network.superblock.xtqueue;

import static java.util.stream.Collectors.toSet;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.RollupLedger;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.slot.domain.ManualPublisher;
import network.superblock.testkit.TestNetwork;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** A publisher that takes the queue's offers from Kafka and writes its records there. */
final class TestPublisher implements AutoCloseable {

  static final Sender SENDER = new Sender.Publisher(Role.SLOT_SERVICE, ManualPublisher.NAME);
  static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");

  /** The queue's short pauses end while a test waits, but no slot and no timer does. */
  private static final Duration PER_POLL = Duration.ofMillis(10);

  private final TestNetwork network;
  private final ManualPublisher publisher;
  private final KafkaConsumer<byte[], byte[]> offers;
  private final List<ProtocolMessage> received = new ArrayList<>();

  TestPublisher(TestNetwork network) {
    this.network = network;
    this.offers =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", network.bootstrapServers()),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer());
    var partitions =
        offers.partitionsFor(Topic.XT.topicName()).stream()
            .map(info -> new TopicPartition(info.topic(), info.partition()))
            .toList();
    offers.assign(partitions);
    offers.seekToEnd(partitions);
    // A seek is carried out at the next use only.
    partitions.forEach(offers::position);
    this.publisher =
        new ManualPublisher(
            TestNetwork.SCHEDULE,
            TestNetwork.GENESIS_HASH,
            List.of(A, B),
            (term, record) -> network.send(SENDER, Topic.SLOT, term, record));
  }

  /** The slot in progress. */
  Slot slot() {
    return publisher.slot();
  }

  /** Moves the clock to the cutover, where the next slot starts, and has new blocks accepted. */
  void nextSlot() {
    if (network.clock().instant().isBefore(publisher.cutover())) {
      network.clock().set(publisher.cutover());
    }
    publisher.passTimeUntil(network.clock().instant());
    makeBlocks();
  }

  /** Has the next block of each rollup accepted, with all xTs that it owes. */
  void makeBlocks() {
    for (var chain : List.of(A, B)) {
      network.send(STORE, Topic.BLOCK_VERDICT, publisher.makeBlock(chain));
    }
  }

  /** Has the rollup's next block accepted, in which its xTs have these results. */
  void makeBlock(ChainId chain, List<LegResult> results) {
    var block = publisher.makeBlock(chain);
    network.send(
        STORE,
        Topic.BLOCK_VERDICT,
        new BlockVerdict.Accepted(
            chain,
            block.head(),
            block.parentHash(),
            block.xts(),
            block.checkedBy(),
            block.rewinds(),
            block.pairs(),
            results));
  }

  /** Returns the instance in which the xT is being voted on. */
  InstanceId instanceOf(XtId xt) {
    return publisher.running(xt).orElseThrow();
  }

  /** Returns the leader's ledger of a rollup. */
  RollupLedger rollup(ChainId chain) {
    return Objects.requireNonNull(publisher.state().ledger().rollups().get(chain));
  }

  /** Has a block accepted in which the rollup's admin resets the roots towards a peer. */
  void reset(ChainId chain, ChainId peer) {
    var parent = rollup(chain).head();
    var head =
        new ChainHead(
            parent.number().next(),
            hash("reset after " + parent.ref()),
            parent.timestamp(),
            MailboxRoots.EMPTY);
    var pairs = new PairChanges(new TreeSet<>(Set.of(peer)), new TreeSet<>());
    tell(
        new BlockVerdict.Accepted(
            chain,
            TestNetwork.signed(chain, head),
            parent.hash(),
            List.of(),
            BlockVerdict.CheckedBy.EVIDENCE,
            rollup(chain).rewinds().count(),
            pairs));
  }

  /**
   * Drops the rollup's blocks above {@code common}, in which the xT was, and names its instance.
   */
  InstanceId rewind(ChainId chain, ChainHead common, XtId xt) {
    var instance =
        publisher.written().stream()
            .filter(record -> record instanceof StartSc start && start.bundle().ids().contains(xt))
            .map(record -> ((StartSc) record).instance())
            .toList()
            .getLast();
    var lost =
        new TreeMap<>(Map.of(instance, new LostBundle(rollup(chain).head().ref(), List.of(xt))));
    tell(
        new BlockVerdict.Rewound(
            chain, common, rollup(chain).rewinds().count() + 1, lost, new TreeSet<>()));
    return instance;
  }

  /** Tells the leader and the queue the block store's word on an OP rollup. */
  void tell(BlockVerdict verdict) {
    publisher.read(verdict);
    network.send(STORE, Topic.BLOCK_VERDICT, verdict);
  }

  /** Takes what the queue has written so far. */
  void takeOffers() {
    poll().forEach(publisher::read);
  }

  /** Reads what the queue has written so far, and does nothing about it yet. */
  List<ProtocolMessage> poll() {
    var messages = new ArrayList<ProtocolMessage>();
    for (var record : offers.poll(Duration.ofMillis(20))) {
      if (record.value() != null
          && MessageCodec.decode(Bytes.of(record.value())) instanceof Decoding.Decoded decoded) {
        messages.add(decoded.message());
      }
    }
    received.addAll(messages);
    return messages;
  }

  /** Takes the offers with this xT that were read before. */
  void take(XtId xt) {
    offersOf(xt).forEach(publisher::read);
  }

  /** Lists the offers with this xT that were read, oldest first. */
  List<XtOffer> offersOf(XtId xt) {
    return offersRead().filter(offer -> offer.bundle().ids().contains(xt)).toList();
  }

  private Stream<XtOffer> offersRead() {
    return received.stream().filter(XtOffer.class::isInstance).map(XtOffer.class::cast);
  }

  /** Lists all that was read from the queue, oldest first. */
  List<ProtocolMessage> received() {
    return List.copyOf(received);
  }

  /** Lists the bundles in which an xT was started. */
  List<Bundle> bundlesOf(XtId xt) {
    return publisher.written().stream()
        .flatMap(
            record -> record instanceof StartSc start ? Stream.of(start.bundle()) : Stream.empty())
        .filter(bundle -> bundle.ids().contains(xt))
        .toList();
  }

  /** Waits for a condition, and moves the clock a little each time that it does not hold. */
  void passTimeUntil(BooleanSupplier condition) {
    await()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .atMost(TIMEOUT)
        .until(() -> {
          var holds = condition.getAsBoolean();
          if (!holds) {
            network.clock().advance(PER_POLL);
          }
          return holds;
        });
  }

  /** Waits for an offer with the xT in this slot, and does nothing about it yet. */
  void awaitOffer(XtId xt) {
    passTimeUntil(() -> {
      poll();
      return offered().contains(xt);
    });
  }

  /** How often an xT was started. */
  long startsOf(XtId xt) {
    return bundlesOf(xt).size();
  }

  /** What was offered for the slot in progress. */
  Set<XtId> offered() {
    return offersRead()
        .filter(offer -> offer.slot().equals(slot()))
        .flatMap(offer -> offer.bundle().ids().stream())
        .collect(toSet());
  }

  /** Takes offers until the xT is being voted on. */
  void awaitStart(XtId xt) {
    passTimeUntil(() -> {
      takeOffers();
      return publisher.running(xt).isPresent();
    });
  }

  /** Takes offers and commits what starts until all of these are. */
  void commitAll(Collection<XtId> xts) {
    var undecided = new ArrayList<>(xts);
    passTimeUntil(() -> {
      takeOffers();
      for (var xt : List.copyOf(undecided)) {
        if (publisher.running(xt).isPresent()) {
          var bundle =
              undecided.stream().filter(each -> publisher.running(each).isPresent()).toList();
          votesFor(xt);
          undecided.removeAll(bundle);
        }
      }
      return undecided.isEmpty();
    });
  }

  /** Tells the queue how much gas a running xT has used on each rollup. */
  void hasUsed(XtId xt, long gas) {
    var instance = instanceOf(xt);
    var receipt = new LegResult.TransactionResult(Hash32.ZERO, gas, List.of(), false);
    var results = List.of(new LegResult(instance, xt, List.of(receipt)));
    for (var chain : List.of(A, B)) {
      network.send(
          STORE,
          Topic.BLOCK_VERDICT,
          new BlockVerdict.CandidateAccepted(
              chain,
              instance,
              VoteNumber.NONE.next(),
              Hash32.ZERO,
              Digests.NONE,
              BlockVerdict.CheckedBy.EVIDENCE,
              results));
    }
  }

  void votesFor(XtId xt) {
    publisher.voteFor(firstBeside(xt), List.of(A, B));
  }

  void votesAgainst(XtId xt, ChainId chain) {
    votesAgainst(xt, chain, VoteRefusal.Cause.EXECUTION_FAILED);
  }

  void votesAgainst(XtId xt, ChainId chain, VoteRefusal.Cause cause) {
    votesAgainst(xt, chain, new VoteRefusal(cause, "no funds"));
  }

  void votesAgainst(XtId xt, ChainId chain, VoteRefusal refusal) {
    var instance = publisher.running(xt).orElseThrow();
    publisher.read(
        new Vote(
            instance,
            firstBeside(xt),
            chain,
            VoteNumber.NONE.next(),
            new Ballot.Abort(refusal, List.of(xt))));
  }

  /** A vote names the first xT of its bundle. */
  private XtId firstBeside(XtId xt) {
    return bundlesOf(xt).getLast().firstId();
  }

  /** Nobody votes until the SCP timer runs out. */
  void timeOut() {
    network.clock().advance(TestNetwork.SCHEDULE.scpTimer());
    publisher.passTimeUntil(network.clock().instant());
  }

  /** Returns the state of settlement. */
  SettledState settled() {
    return publisher.settled();
  }

  /** L1 declares all superblocks after that void; the next slot says so. */
  void rollBackTo(SettledState lastValid) {
    publisher.read(
        new RollBackFinalized(publisher.state().ledger().rollBacks().onL1() + 1, lastValid));
  }

  /** The last superblock. */
  Outcome.Built built() {
    return publisher.written().stream()
        .filter(SlotClosed.class::isInstance)
        .map(record -> ((SlotClosed) record).outcome())
        .filter(Outcome.Built.class::isInstance)
        .map(Outcome.Built.class::cast)
        .reduce((_, last) -> last)
        .orElseThrow();
  }

  static Hash32 hash(String of) {
    return ManualPublisher.hash(of);
  }

  @Override
  public void close() {
    offers.close();
  }

  /** Returns the xTs of the superblocks after {@code lastValid}, as superblock-service would. */
  void returnXtsAfter(SettledState lastValid) {
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    for (var record : publisher.written()) {
      if (record instanceof SlotClosed(_, Outcome.Built built, _)
          && built.number().compareTo(lastValid.number()) > 0) {
        xts.putAll(built.xts());
      }
    }
    var from = publisher.state().ledger().rollBacks().returnedBundles();
    publisher.read(new SettlementEvent.VoidXts(from, from + xts.size(), xts));
  }
}
