package network.superblock.simulator.world;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.clock.Service;
import network.superblock.xtqueue.domain.status.XtStatus;

/**
 * One fault on purpose in a network of three rollups where nothing else goes wrong. A PingPong xT
 * between A and B starts; C looks on. After some slots everything must have come right, and no
 * invariant may have been broken.
 */
final class Scene {

  static final ChainId A = new ChainId(1);
  static final ChainId B = new ChainId(2);
  static final ChainId C = new ChainId(3);

  /** Less than the leader timeout, more than it, more than a slot. */
  private static final List<Integer> DOWNTIMES = List.of(60, 1_200, 4_000);

  private static final int SEEDS = 2;
  private static final int SUBMITTED = 5_300;

  private final World world;
  private final int downtime;
  private final XtRequest xt;
  private final List<Object> messages = new ArrayList<>();
  private final List<Consumer<Object>> watchers = new ArrayList<>();
  private int faults;

  private Scene(Parts parts, Plan plan, int downtime) {
    this(parts, plan, downtime, XtKind.PING_PONG);
  }

  private Scene(Parts parts, Plan plan, int downtime, XtKind kind) {
    this.world = new World(plan, parts);
    this.downtime = downtime;
    this.xt = world.users().request(kind, List.of(A, B));
    var topics = world.stage().topics();
    topics.slot().watch(entry -> say(entry.record()));
    for (var chain : world.stage().chains()) {
      topics.votes().of(chain).watch(signed -> say(signed.message()));
      topics.blocks().of(chain).watch(signed -> say(signed.message()));

      topics.verdicts().of(chain).watch(this::say);
    }
    after(SUBMITTED, () -> world.users().submit(xt, Duration.ofMinutes(5)));
  }

  /** Plays a fault with every downtime; the xT must be settled in the end. */
  static void play(Consumer<Scene> fault) {
    play(fault, scene -> assertThat(FinalChecks.isSettled(scene.status())).isTrue());
  }

  /** Plays a fault with every downtime, and looks at what came of it. */
  static void play(Consumer<Scene> fault, Consumer<Scene> outcome) {
    for (var downtime : DOWNTIMES) {
      playFor(downtime, fault, outcome);
    }
  }

  /** Plays a fault that lasts so many milliseconds, and looks at what came of it. */
  static void playFor(int downtime, Consumer<Scene> fault, Consumer<Scene> outcome) {
    playWith(Parts.SOUND, downtime, fault, outcome);
  }

  /** As {@link #playFor}, with parts that somebody watches. */
  static void playWith(Parts parts, int downtime, Consumer<Scene> fault, Consumer<Scene> outcome) {
    for (var seed = 1; seed <= SEEDS; seed++) {
      new Scene(parts, Plan.quiet(seed, 3), downtime).run(fault, outcome);
    }
  }

  /** As {@link #playFor}, in a history that is long enough for so many slots of faults. */
  static void playForSlots(int slots, Consumer<Scene> fault, Consumer<Scene> outcome) {
    var downtime = (int) Settings.SMALL.slot().multipliedBy(slots).toMillis();
    for (var seed = 1; seed <= SEEDS; seed++) {
      new Scene(Parts.SOUND, Plan.quiet(seed, 3, slots + 2), downtime).run(fault, outcome);
    }
  }

  /** As {@link #playFor}, where A is an OP rollup, and then B too. */
  static void playOnOpStack(int downtime, Consumer<Scene> fault, Consumer<Scene> outcome) {
    playOnOpStack(Parts.SOUND, downtime, fault, outcome);
  }

  static void playOnOpStack(
      Parts parts, int downtime, Consumer<Scene> fault, Consumer<Scene> outcome) {
    for (var seed = 1; seed <= SEEDS; seed++) {
      new Scene(parts, Plan.quiet(seed, 3).withOpRollups(seed), downtime).run(fault, outcome);
    }
  }

  /**
   * As {@link #playOnOpStack}, without C. The xT's legs fit only the block of their vote, and its
   * signer spends their nonces after the commit. It must be settled in the end.
   */
  static void playGreedily(Parts parts, int downtime, Consumer<Scene> fault) {
    var slots = 4 + (int) (downtime / Settings.SMALL.slot().toMillis());
    for (var seed = 1; seed <= SEEDS; seed++) {
      var scene =
          new Scene(
              parts,
              Plan.quiet(seed, 2, slots).withOpRollups(seed),
              downtime,
              XtKind.TELLING_HEIGHT);
      new GreedyUsers(scene.world).spendNoncesOnCommit(scene.xt);
      scene.run(fault, s -> assertThat(s.status()).matches(FinalChecks::isSettled));
    }
  }

  private void run(Consumer<Scene> fault, Consumer<Scene> outcome) {
    fault.accept(this);
    world.run();
    assertThat(faults).as("the fault has happened, seed %d", world.plan().seed()).isPositive();
    outcome.accept(this);
  }

  /** Injects faults into a service in each way: it crashes, it is paused, it reaches nothing. */
  static void playInEachWay(BiConsumer<Scene, Consumer<Service>> fault) {
    play(s -> fault.accept(s, service -> service.crashFor(s.downtime)));
    play(s -> fault.accept(s, service -> service.pauseFor(s.downtime)));
    play(s -> fault.accept(s, service -> service.cutOffFor(s.downtime)));
  }

  World world() {
    return world;
  }

  /** How long a faulted process stays down, in milliseconds. */
  int downtime() {
    return downtime;
  }

  XtId xt() {
    return xt.id();
  }

  XtRequest request() {
    return xt;
  }

  XtStatus status() {
    return requireNonNull(world.xts().statuses().get(xt.id()));
  }

  /** Every record and message of this kind so far. */
  <T> List<T> said(Class<T> kind) {
    return messages.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  Rollup rollup(ChainId chain) {
    return world.rollups().stream()
        .filter(rollup -> rollup.chain().equals(chain))
        .findFirst()
        .orElseThrow();
  }

  /** Does something when the first such message stands in its topic after the xT was submitted. */
  void upon(Predicate<Object> message, Runnable action) {
    watchers.add(
        new Consumer<>() {
          private boolean isDone;

          @Override
          public void accept(Object said) {
            if (isDone || !message.test(said) || isBeforeSubmission()) {
              return;
            }
            isDone = true;
            after(0, () -> fault(action));
          }
        });
  }

  /** The rollup's own fault may delay its blocks. */
  void excuse(ChainId chain) {
    var until = world.stage().clock().now().plusMillis(downtime + 1_500L);
    world.invariants().excuseDelay(chain, until);
  }

  void fault(Runnable action) {
    faults++;
    action.run();
  }

  void after(long millis, Runnable action) {
    world.stage().clock().after(millis, action);
  }

  private boolean isBeforeSubmission() {
    return world.stage().clock().millis() < SUBMITTED;
  }

  private void say(Object message) {
    messages.add(message);
    for (var watcher : watchers) {
      watcher.accept(message);
    }
  }
}
