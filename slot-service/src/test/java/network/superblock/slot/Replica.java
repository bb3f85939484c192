package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.log.SlotEntry;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.slot.domain.ActiveRollupSource;
import network.superblock.slot.domain.ActiveRollups;
import network.superblock.slot.domain.SlotState;
import network.superblock.slot.domain.leadership.LeadershipState;
import network.superblock.slot.domain.leadership.LeadershipState.ClaimantState;
import network.superblock.slot.domain.leadership.LeadershipState.FollowerState;
import network.superblock.slot.domain.leadership.LeadershipState.LeaderState;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.ServiceBuilder;
import network.superblock.testkit.TestNetwork;
import org.springframework.context.ConfigurableApplicationContext;

/** A replica of the publisher in a test's network, and what it has done so far. */
final class Replica {

  /** It is long, so that a standby stays one when the test moves the clock to the next slot. */
  static final Duration LEADER_TIMEOUT = Duration.ofMinutes(2);

  final ConfigurableApplicationContext context;
  final RunningService http;

  private final TestNetwork network;
  private final Observer observer;

  Replica(TestNetwork network, String name) {
    this(network, prepare(network, name));
  }

  Replica(TestNetwork network, ServiceBuilder service) {
    this(network, service, new Observer());
  }

  private Replica(TestNetwork network, ServiceBuilder service, Observer observer) {
    this(network, service.withBean(SlotObserver.class, observer).start(), observer);
  }

  /** Wraps a running replica, which must have {@code observer} as a bean. */
  Replica(TestNetwork network, ConfigurableApplicationContext context, Observer observer) {
    this.network = network;
    this.observer = observer;
    this.context = context;
    this.http = RunningService.of(context);
  }

  static Sender sender(String name) {
    return new Sender.Publisher(Role.SLOT_SERVICE, name);
  }

  /** Prepares a replica that has no L1, and takes both rollups for active. */
  static ServiceBuilder prepare(TestNetwork network, String name) {
    var anchors = new TreeMap<ChainId, BlockRef>();
    Participants.CHAINS.forEach(chain -> anchors.put(chain, Participants.anchorOf(chain)));
    var active = new ActiveRollups(new L1BlockRef(1, Hash32.ZERO), anchors);
    return prepareForL1(network, name).withBean(ActiveRollupSource.class, _ -> Optional.of(active));
  }

  /** Prepares a replica that must still be given an L1. */
  static ServiceBuilder prepareForL1(TestNetwork network, String name) {
    return network
        .service(SlotServiceApplication.class, sender(name))
        .set("superblock.slot.leader-timeout", LEADER_TIMEOUT)
        .set("superblock.slot.heartbeat", LEADER_TIMEOUT.dividedBy(2))
        .set("superblock.slot.append-timeout", TIMEOUT);
  }

  /** Waits until it has read the whole log, and then lets the leader timeout run out. */
  void outwaitLeader() {
    eventually("it follows", () -> !observer.roles.isEmpty() && role() instanceof FollowerState);
    var log = network.read(Topic.SLOT);
    if (!log.isEmpty()) {
      awaitRead(log.getLast().offset());
    }
    network.clock().advance(LEADER_TIMEOUT);
  }

  /** Makes it the leader. The leader before it must write no more. */
  Replica elect() {
    // A claim fails if Kafka does not respond in three real seconds, and then the replica waits
    // again.
    do {
      eventually("it has read the log", () -> !observer.roles.isEmpty());
      var before = observer.roles.size();
      outwaitLeader();
      eventually(
          "its claim has a response",
          () -> observer.roles.size() > before && !(role() instanceof ClaimantState));
    } while (!isLeader());
    return this;
  }

  boolean isLeader() {
    return role() instanceof LeaderState;
  }

  /** Waits until it has read the log up to the record at {@code offset}. */
  void awaitRead(long offset) {
    eventually("it has read " + offset, () -> observer.lastRead >= offset);
  }

  /** Waits until it has taken the input as often, so that no timer can overtake it any more. */
  void awaitReceived(ProtocolMessage input, int times) {
    eventually(
        "it has received " + input, () -> Collections.frequency(observer.inputs, input) >= times);
  }

  int timesReceived(ProtocolMessage input) {
    return Collections.frequency(observer.inputs, input);
  }

  /** Returns the records that it appended together with {@code record}, and that one. */
  List<SlotRecord> batchOf(SlotRecord record) {
    eventually(
        "it has written " + record,
        () -> observer.batches.stream().anyMatch(batch -> batch.contains(record)));
    return observer.batches.stream().filter(batch -> batch.contains(record)).toList().getFirst();
  }

  CurrentSlot currentSlot() {
    return http.client().slots().current();
  }

  void stop() {
    context.close();
  }

  void awaitStopped() {
    eventually("it stops", () -> !context.isActive());
  }

  static void eventually(String what, Callable<Boolean> condition) {
    await(what)
        .atMost(TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .until(condition);
  }

  private LeadershipState role() {
    return observer.roles.getLast();
  }

  static final class Observer implements SlotObserver {

    final List<LeadershipState> roles = new CopyOnWriteArrayList<>();
    final List<ProtocolMessage> inputs = new CopyOnWriteArrayList<>();
    final List<List<SlotRecord>> batches = new CopyOnWriteArrayList<>();
    volatile long lastRead = -1;

    @Override
    public void read(SlotEntry entry, SlotState state) {
      lastRead = entry.offset();
    }

    @Override
    public void written(List<SlotRecord> records, Duration took) {
      batches.add(records);
    }

    @Override
    public void received(ProtocolMessage message) {
      inputs.add(message);
    }

    @Override
    public void leadershipChanged(LeadershipState leadershipState) {
      roles.add(leadershipState);
    }
  }
}
