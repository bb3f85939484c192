package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.simulator.kafka.Weather;

/** Steady streams of xTs between two rollups, in a network with the shipped settings. */
final class Load {

  /** The streams flow for three slots, after one in which the network starts. */
  private static final int SECONDS = 36;

  /** In the first of them the queue learns the size of a bundle. */
  private static final int MEASURED_SECONDS = 24;

  private static final Duration GRACE = Duration.ofSeconds(12);

  private final World world;
  private boolean isPlannerBlind;
  private final List<Decided> decisions = new ArrayList<>();

  /** Each record takes up to {@code kafkaMillis} to the brokers, and again to its reader. */
  Load(long seed, ExecutionTime clients, ExecutionTime verifyingClients, int kafkaMillis) {
    this(seed, Settings.SHIPPED, clients, verifyingClients, kafkaMillis);
  }

  Load(
      long seed,
      Settings settings,
      ExecutionTime clients,
      ExecutionTime verifyingClients,
      int kafkaMillis) {
    this(Plan.quiet(seed, 2), settings, clients, verifyingClients, kafkaMillis);
  }

  Load(
      Plan plan,
      Settings settings,
      ExecutionTime clients,
      ExecutionTime verifyingClients,
      int kafkaMillis) {
    world = new World(plan, Parts.SOUND, settings);
    world.rollups().forEach(rollup -> rollup.connection().workAt(clients));
    // A round neither builds nor imports a block.
    var rounds = new ExecutionTime(clients.perBlock() / 4, clients.perLeg() / 4);
    world.rollups().forEach(rollup -> rollup.planningNode().workAt(rounds));
    world.blockStore().workAt(verifyingClients);
    world.stage().kafka().become(new Weather(kafkaMillis / 2, kafkaMillis, 0, 0, 0));
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof Decided decided && isMeasuring()) {
            decisions.add(decided);
          }
        });
  }

  /** Lets the streams come from signers with reputation, although each xT has a new key. */
  Load ofSignersWithReputation() {
    world.xts().trustAllSigners();
    return this;
  }

  /** Lets the bad xTs of all streams get past the planner. */
  Load withBlindPlanner() {
    isPlannerBlind = true;
    return this;
  }

  /** Adds a stream of so many xTs a second. Those that still wait when it ends soon expire. */
  Load offering(XtKind kind, double perSecond) {
    var clock = world.stage().clock();
    var end = world.endOfFaults();
    for (var i = 0; i < perSecond * SECONDS; i++) {
      var at = end.minusSeconds(SECONDS).plusMillis((long) (i * 1_000 / perSecond));
      clock.at(at, () -> submit(kind, at, end.plus(GRACE)));
    }
    return this;
  }

  private boolean isMeasuring() {
    var from = world.endOfFaults().minusSeconds(MEASURED_SECONDS);
    return !world.isCalm() && !world.stage().clock().now().isBefore(from);
  }

  private void submit(XtKind kind, Instant now, Instant deadline) {
    var xt = world.users().request(kind, List.of(A, B));
    if (isPlannerBlind && !kind.mayCommit()) {
      world.liars().smuggle(xt, Liars.Smuggling.HIDDEN_MESSAGES);
    }
    world.users().submit(xt, Duration.between(now, deadline));
  }

  /** Runs the network with all its invariants, and returns the commits a second under load. */
  double run() {
    world.run();
    var commits = decisions.stream().filter(decided -> decided.decision().isCommit());
    return commits.mapToInt(decided -> decided.xts().size()).sum() / (double) MEASURED_SECONDS;
  }

  List<Decided> decisions() {
    return decisions;
  }

  World world() {
    return world;
  }
}
