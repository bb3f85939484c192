package network.superblock.simulator.world;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import network.superblock.blockstore.domain.validation.BoundXtsCheck;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.sequencer.domain.Sequencer;
import network.superblock.sequencer.domain.api.OpRules;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.sequencer.domain.standalone.BlockClock;
import network.superblock.simulator.Dice;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.clock.RunningProcess;
import network.superblock.simulator.clock.Service;
import network.superblock.simulator.clock.VirtualClock;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ClientConnection;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.ExecutionClient;
import network.superblock.simulator.ethereum.PlanningNode;
import network.superblock.simulator.ethereum.Transactions;
import network.superblock.simulator.invariant.Invariants;
import network.superblock.simulator.kafka.Kafka;
import network.superblock.simulator.kafka.SimulatedSignatures;
import network.superblock.simulator.kafka.Topics;
import network.superblock.simulator.kafka.Weather;
import network.superblock.simulator.opstack.OpNode;
import network.superblock.simulator.publisher.PublisherReplica;
import network.superblock.simulator.queue.XtQueue;
import network.superblock.simulator.sequencer.Journal;
import network.superblock.simulator.sequencer.PartnerLinks;
import network.superblock.simulator.sequencer.SequencerBrain;
import network.superblock.simulator.settlement.L1;
import network.superblock.simulator.settlement.SuperblockPublisher;
import network.superblock.simulator.store.BlockStore;
import network.superblock.simulator.store.SimulatedBlockCheck;
import network.superblock.slot.domain.Publisher;
import network.superblock.slot.domain.leadership.LeadershipRules;

/** One network under one seed. */
public final class World {

  private static final Instant GENESIS = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant START = GENESIS.minusSeconds(2);
  private static final int SECOND = 1_000;

  /** Further back than clients lose blocks. */
  private static final int SAFE_DEPTH = 8;

  /** More than any sound history has: beyond it somebody does the same thing for ever. */
  private static final long MOST_EVENTS = 2_000_000;

  private static final int MOST_EXTRA_SLOTS = 4;

  /** After a fault of its own a rollup's blocks may be late for so many milliseconds more. */
  private static final int RECOVERY = 1_500;

  private final Plan plan;
  private final Parts parts;
  private final Stage stage;
  private final Dice dice;
  private final Registry registry = new Registry();
  private final Invariants invariants;
  private final List<Service> replicas = new ArrayList<>();
  private final List<Rollup> rollups = new ArrayList<>();
  private final Map<ChainId, PlanningNode> planningNodes = new TreeMap<>();
  private final BlockStore blockStore;
  private final Service store;
  private final Service queue;
  private final Service superblocks;
  private final XtQueue xts;
  private final SuperblockPublisher settlement;
  private final L1 l1;
  private final FaultySuperblock faultySuperblock;
  private final Users users;
  private final Accidents accidents;
  private final Liars liars;
  private final SequencerSignatures signatures;
  private final PartnerLinks partners;
  private Optional<DishonestPublisher> dishonest = Optional.empty();
  private final OpStatuses opStatuses;
  private final List<Consumer<ExecutedBlock>> adoptionWatchers = new ArrayList<>();
  private Consumer<Object> tell = _ -> {};
  private int sequencers;
  private final List<ClientConnection> connections = new ArrayList<>();
  private boolean isCalm;

  public World(Plan plan, Parts parts) {
    this(plan, parts, Settings.SMALL);
  }

  World(Plan plan, Parts parts, Settings settings) {
    this.plan = plan;
    this.parts = parts;
    this.dice = new Dice(plan.seed() + 1);
    this.stage = stageOf(plan, settings, dice);
    var signed = new SimulatedSignatures(stage.topics());
    this.signatures = parts.signatures().apply(signed);
    this.partners =
        new PartnerLinks(stage.clock(), new Dice(-plan.seed()), signed, plan.isQuiet() ? 0 : 0.05);
    this.invariants =
        new Invariants(
            stage.topics(),
            stage.blocks(),
            stage.transactions(),
            stage.genesis().hash(),
            stage.rules().maxMissedSeals());
    this.blockStore =
        new BlockStore(
            stage.topics(),
            stage.chains(),
            stage.verified(),
            this::isOpStack,
            parts
                .check()
                .apply(
                    new BoundXtsCheck(
                        new SimulatedBlockCheck(stage.blocks()),
                        parts.bindings().apply(stage.transactions()))),
            stage.blocks(),
            dice.split());
    this.store = service(blockStore::startIn);
    this.xts =
        new XtQueue(stage.topics(), settings.offers(), this::planningNodeOf, this::asOffered);
    this.queue = service(xts::startIn);
    this.l1 = new L1(stage.genesis().hash());
    this.settlement = new SuperblockPublisher(stage.topics(), l1, stage.genesis());
    this.faultySuperblock = new FaultySuperblock(this, new Dice(~plan.seed()));
    this.superblocks = service(settlement::startIn);
    for (var name : List.of("first", "second")) {
      replicas.add(replica(name));
    }
    for (var chain : stage.chains()) {
      rollups.add(rollup(chain, settings));
    }
    this.users = new Users(this, dice.split());
    this.accidents = new Accidents(this, dice.split());
    this.liars = new Liars(this, dice.split());
    this.opStatuses = new OpStatuses(this);
  }

  private void start() {
    var schedule = stage.rules().schedule();
    var faulty = (int) Duration.between(START, endOfFaults()).toMillis();
    if (plan.opRollups() > 0 && !plan.isQuiet() && dishonest.isEmpty()) {
      new GreedyUsers(this).beBusyUntil(faulty, dice.split());
      new OpRestarts(this, dice.split()).aimAtVotes();
      new InstanceOutages(this, dice.split()).aimAtInstances();
    }
    services().forEach(Service::start);
    rollups.forEach(rollup -> rollup.node().ifPresent(OpNode::start));
    users.beBusyUntil(faulty);
    accidents.happenUntil(faulty);
    liars.appearUntil(faulty);
    if (plan.isOneAbsent()) {
      letOneBeAbsent(faulty);
    }
    stage.clock().after(faulty, this::becomeCalm);
    stage.clock().at(endOfFaults().plus(schedule.duration()), users::submitGoodOnes);
    mineL1();
    awaitBlocks();
  }

  /** Runs only the slots with faults, and so checks safety, but not that everything recovers. */
  void runUntilCalm() {
    start();
    while (!isCalm) {
      stage.clock().runNext(endOfFaults());
    }
  }

  /** Lives through all slots; whatever an invariant objects to is thrown. */
  public Report run() {
    var schedule = stage.rules().schedule();
    var last = new Slot((long) plan.faultySlots() + plan.calmSlots());
    start();
    long events = 0;
    // xTs that time out may need more slots. So may lost ones, which return block by block
    // and keep the mempool waiting.
    for (var extra = 0; extra == 0 || (extra <= MOST_EXTRA_SLOTS && hasOpenWork()); extra++) {
      while (stage.clock().runNext(schedule.endOf(last))) {
        if (++events > MOST_EVENTS) {
          throw new IllegalStateException("the history does not end");
        }
      }
      last = last.next();
      // Each slot settles one batch of void xTs, however many there are.
      extra = settlement.hasVoidXts() && dishonest.isEmpty() ? 0 : extra;
    }
    if (dishonest.isEmpty()) {
      new FinalChecks(this).run();
      opStatuses.requireBroken();
    }
    return Report.of(events, stage.topics().slot(), xts.statuses());
  }

  /** From the start the publisher tells each sequencer what it likes. Then only safety counts. */
  DishonestPublisher corruptPublisher(Set<DishonestPublisher.Lie> lies) {
    invariants.distrustPublisher();
    dishonest = Optional.of(new DishonestPublisher(this, dice.split(), lies));
    return dishonest.get();
  }

  /** The rollup's verifying client rejects its honest blocks for so many milliseconds. */
  void misjudgeFor(ChainId chain, int millis) {
    invariants.expectMisjudgement(chain);
    stage.clock().after(millis, blockStore.misjudge(chain));
  }

  private boolean hasOpenWork() {
    if (dishonest.isPresent()) {
      return false;
    }
    return invariants.isAnyRestoring()
        || !new FinalChecks(this).areLocalsMined()
        || xts.statuses().entrySet().stream()
            .anyMatch(xt -> !FinalChecks.hasEnded(xt.getValue()) && !users.isShutOut(xt.getKey()));
  }

  /** Tells every record of every topic, and every accident. */
  public void narrate(Consumer<String> narrator) {
    narrator.accept(plan.toString());
    tell = what -> narrator.accept(Duration.between(GENESIS, stage.clock().now()) + " " + what);
    stage.topics().slot().watch(tell::accept);
    for (var chain : stage.chains()) {
      stage.topics().votes().of(chain).watch(tell::accept);
      stage.topics().blocks().of(chain).watch(tell::accept);

      stage.topics().verdicts().of(chain).watch(tell::accept);
    }
    stage.topics().xts().watch(tell::accept);
    stage.topics().settlement().watch(tell::accept);
  }

  /** One rollup is registered late, or leaves for a while. */
  private void letOneBeAbsent(int faulty) {
    var rollup = dice.pick(rollups);
    var genesis = rollup.client().head().ref();
    var isLate = dice.chance(0.5);
    var isFollowedFromHead = isLate || dice.chance(0.5);
    var leaves = isLate ? 0 : dice.between(0, faulty);
    stage.clock().after(leaves, () -> registry.remove(rollup.chain()));
    stage
        .clock()
        .after(
            dice.between(leaves, faulty),
            () ->
                registry.register(
                    rollup.chain(), isFollowedFromHead ? lastAccepted(rollup) : genesis));
  }

  /** An old block, if it never took part: nobody else has those that its client may lose. */
  private BlockRef lastAccepted(Rollup rollup) {
    var verdicts = stage.topics().verdicts().of(rollup.chain());
    for (var i = verdicts.end() - 1; i >= 0; i--) {
      if (verdicts.at(i) instanceof Accepted block) {
        return block.head().ref();
      }
    }
    var block = rollup.client().head();
    for (var i = 0; i < SAFE_DEPTH && block.number().value() > 0; i++) {
      block = stage.blocks().parentOf(block);
    }
    return block.ref();
  }

  private void becomeCalm() {
    if (isCalm) {
      return;
    }
    isCalm = true;
    stage.kafka().become(Weather.CALM);
    liars.repent();
    partners.recover();
    services().forEach(Service::recover);
    connections.forEach(ClientConnection::recover);
    planningNodes.values().forEach(PlanningNode::recover);
  }

  private void mineL1() {
    if (!isCalm && plan.hasRollBacks()) {
      if (dice.chance(0.1)) {
        l1.dropPending();
      }
      if (dice.chance(0.15)) {
        l1.reorg();
      }
      if (dice.chance(0.06)) {
        rollBack();
      }
    }
    l1.mine();
    superblocks.run(settlement::poll);
    stage.clock().after(SECOND, this::mineL1);
  }

  void rollBack() {
    var head = l1.head().value();
    if (head == 0) {
      return;
    }
    var lastValid = new SuperblockNumber(Math.max(0, head - dice.between(1, 2)));
    tell("settlement goes back to superblock " + lastValid);
    l1.rollBack(lastValid);
  }

  /** Each second that block must be there that was due a little before. */
  private void awaitBlocks() {
    stage.clock().after(SECOND, this::awaitBlocks);
    if (dishonest.isEmpty()) {
      opStatuses.requireFinality();
    }
    var due = stage.clock().now();
    for (var rollup : rollups) {
      if (rollup.node().filter(OpNode::mayWait).isPresent()) {
        excuse(rollup, SECOND);
      }
      if (isDue(rollup, due)) {
        var hold = rollup.node().map(_ -> OpNode.LONGEST_DELAY).orElse(Duration.ZERO);
        var millis = Invariants.TOLERANCE.plus(hold).toMillis() + 1;
        stage.clock().after(millis, () -> invariants.requireBlock(rollup.chain(), due));
      }
    }
  }

  /** A fault of the rollup's own lasts so many milliseconds, and may delay its blocks. */
  void excuse(Rollup rollup, int duration) {
    // After a failed getPayload op-node waits for a block time.
    var retry = rollup.node().map(_ -> rollup.blockClock().blockTime()).orElse(Duration.ZERO);
    var until = stage.clock().now().plus(retry).plusMillis((long) duration + RECOVERY);
    invariants.excuseDelay(rollup.chain(), until);
  }

  private static boolean isDue(Rollup rollup, Instant time) {
    var sinceStart = Duration.between(START, time);
    return sinceStart.isPositive()
        && sinceStart.toMillis() % rollup.blockClock().blockTime().toMillis() == 0;
  }

  private Service replica(String name) {
    var rules = new LeadershipRules(name, Duration.ofMillis(300), Duration.ofMillis(800));
    return service(process -> {
      var publisher = new Publisher(stage.rules(), rules, stage.genesis(), registry);
      var brain = faultySuperblock.in(parts.publisher().apply(publisher::on));
      new PublisherReplica(process, stage.topics(), name, brain);
    });
  }

  private Rollup rollup(ChainId chain, Settings settings) {
    var blockTime = Duration.ofSeconds(dice.chance(settings.slowBlocks()) ? 2 : 1);
    var blockClock = new BlockClock(blockTime, ExecutionClient.COORDINATOR);
    var genesis = stage.blocks().put(ExecutedBlock.genesis(chain, START));
    registry.register(chain, genesis.ref());
    var client = new ExecutionClient(genesis, stage.transactions(), stage.blocks(), this::adopted);
    var connection = new ClientConnection(stage.clock(), dice.split(), client);
    var node =
        Optional.of(chain)
            .filter(_ -> isOpStack(chain))
            .map(_ -> new OpNode(stage.clock(), dice.split(), client, stage.blocks(), blockTime));
    node.ifPresent(it -> invariants.follow(chain, it));
    var planningNode =
        new PlanningNode(
            chain,
            stage.clock(),
            dice.split(),
            stage.blocks(),
            stage.transactions(),
            receiver -> announce(chain, receiver));
    planningNodes.put(chain, planningNode);
    var rollup =
        new Rollup(
            chain,
            blockClock,
            settings.gasLimit(),
            connection,
            planningNode,
            new ArrayList<>(),
            new Journal(),
            node);
    addMember(rollup, connection);
    return rollup;
  }

  /** A sequencer that is down, or whose client is away, announces nothing. */
  private void announce(ChainId chain, Consumer<AnnouncedBlock> receiver) {
    for (var rollup : rollups) {
      if (rollup.chain().equals(chain) && !rollup.connection().isAway()) {
        rollup.sequencer().run(() -> receiver.accept(rollup.nextBlock()));
      }
    }
  }

  PlanningNode planningNodeOf(ChainId chain) {
    return requireNonNull(planningNodes.get(chain));
  }

  private Bundle asOffered(Bundle planned) {
    return liars.instead(planned);
  }

  /** Puts an OP rollup under op-conductor, with a second member. Call it before {@link #run}. */
  void addStandby(Rollup rollup) {
    addMember(rollup, new ClientConnection(stage.clock(), dice.split(), rollup.client()));
  }

  private void addMember(Rollup rollup, ClientConnection connection) {
    connections.add(connection);
    rollup
        .members()
        .add(service(new SequencerMachine(this, rollup, connection, rollup.journal())::startIn));
  }

  /** Returns a standalone rollup's sequencer on another machine, which shares only the client. */
  Service sequencerElsewhere(Rollup rollup) {
    return service(new SequencerMachine(this, rollup, rollup.connection(), new Journal())::startIn);
  }

  /** Returns the rules for a new sequencer, with a name that no other one has. */
  SequencerRules rulesOf(Rollup rollup) {
    return new SequencerRules(
        rollup.chain(),
        "sequencer " + ++sequencers,
        stage.rules().schedule(),
        true,
        parts.bindings().apply(stage.transactions()),
        signatures,
        rollup.node().map(_ -> OpRules.DEFAULT));
  }

  SequencerBrain brainOf(ChainId chain, Sequencer sequencer) {
    var brain = parts.sequencer().apply(sequencer).reading(input -> liars.instead(chain, input));
    return dishonest.map(liar -> liar.deceiving(chain, brain)).orElse(brain);
  }

  private boolean isOpStack(ChainId chain) {
    return chain.value() <= plan.opRollups();
  }

  private Service service(Consumer<RunningProcess> program) {
    return new Service(stage.clock().another(), program);
  }

  List<Service> services() {
    var all = new ArrayList<Service>(replicas);
    for (var rollup : rollups) {
      all.addAll(rollup.members());
    }
    all.addAll(List.of(store, queue, superblocks));
    return all;
  }

  private static Stage stageOf(Plan plan, Settings settings, Dice dice) {
    var clock = new VirtualClock(START);
    var kafka = new Kafka(clock, dice.split(), plan.weather());
    var chains = new ArrayList<ChainId>();
    for (var i = 0; i < plan.rollups(); i++) {
      chains.add(new ChainId(i + 1));
    }
    var verified = new TreeSet<>(chains);
    verified.removeIf(_ -> dice.chance(settings.unverified()));
    return new Stage(
        clock,
        kafka,
        Topics.of(kafka, chains),
        settings.rules(GENESIS),
        Ledger.genesis(Hash32.of(Keccak256.hash("genesis superblock".getBytes(UTF_8)))),
        chains,
        verified,
        new Blocks(),
        new Transactions());
  }

  /** Shows the xTs of every commit in the slot topic, even that of a deposed leader. */
  void onCommit(Consumer<List<XtId>> watcher) {
    stage
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.Decided end && end.decision().isCommit()) {
            watcher.accept(end.xts());
          }
        });
  }

  /** Shows every new head of every execution client. */
  void onAdoption(Consumer<ExecutedBlock> watcher) {
    adoptionWatchers.add(watcher);
  }

  private void adopted(ExecutedBlock block) {
    for (var watcher : adoptionWatchers) {
      watcher.accept(block);
    }
    invariants.adopted(block, stage.clock().now());
  }

  /** The rollup's operator gives it up: it never comes back. */
  void abandon(Rollup rollup) {
    rollup.sequencer().crash();
    rollups.remove(rollup);
    invariants.excuseDelay(rollup.chain(), Instant.MAX);
    invariants.expectAbsence(rollup.chain());
  }

  /** The rollups that were not given up. */
  List<ChainId> living() {
    return rollups.stream().map(Rollup::chain).toList();
  }

  /** Tells whoever listens what happens to the network. */
  void tell(String what) {
    tell.accept(what);
  }

  Instant endOfFaults() {
    return stage.rules().schedule().endOf(new Slot(plan.faultySlots()));
  }

  /** Whether faults are over. */
  boolean isCalm() {
    return isCalm;
  }

  Plan plan() {
    return plan;
  }

  Stage stage() {
    return stage;
  }

  Invariants invariants() {
    return invariants;
  }

  List<Service> replicas() {
    return replicas;
  }

  List<Rollup> rollups() {
    return rollups;
  }

  Service store() {
    return store;
  }

  BlockStore blockStore() {
    return blockStore;
  }

  Service queue() {
    return queue;
  }

  Service superblocks() {
    return superblocks;
  }

  XtQueue xts() {
    return xts;
  }

  PartnerLinks partners() {
    return partners;
  }

  Liars liars() {
    return liars;
  }

  Users users() {
    return users;
  }
}
