package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a rollup's execution client can do to its sequencer. */
@Tag("acceptance")
class ExecutionClientFaultsIT {

  private static final List<Class<?>> STEPS = List.of(StartSc.class, Vote.class, Decided.class);

  @Test
  void itIsAway() {
    injectsAtEachStep(s -> s.rollup(A).connection().goAwayFor(s.downtime()));
  }

  @Test
  void itIsSlow() {
    for (var slowness : List.of(90, 400, 5_000)) {
      injectsAtEachStep(s -> {
        s.world()
            .invariants()
            .excuseDelay(
                A, s.world().stage().clock().now().plusMillis(s.downtime() + slowness + 2_500L));
        s.rollup(A).connection().becomeSlowerFor(s.downtime(), slowness);
      });
    }
  }

  @Test
  void itLosesItsLastBlocks() {
    for (var lost : List.of(1, 3)) {
      injectsAtEachStep(s -> {
        s.rollup(A).connection().goAwayFor(s.downtime());
        s.rollup(A).client().loseBlocks(lost);
      });
    }
  }

  /** The coordinator has no funds: the client builds blocks without xTs only. */
  @Test
  void itRefusesTheTop() {
    injectsAtEachStep(s -> {
      s.rollup(A).client().refuseTops(true);
      s.after(s.downtime(), () -> s.rollup(A).client().refuseTops(false));
    });
  }

  private static void injectsAtEachStep(Consumer<Scene> fault) {
    for (var step : STEPS) {
      Predicate<Object> isThere = step::isInstance;
      Scene.play(s ->
          s.upon(
              isThere,
              () -> {
                s.excuse(A);
                fault.accept(s);
              }));
    }
  }
}
