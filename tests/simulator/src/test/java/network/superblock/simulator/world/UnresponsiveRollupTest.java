package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static network.superblock.simulator.world.Scene.B;
import static network.superblock.simulator.world.Scene.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.vote.Decision.Abort;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.simulator.Parts;
import network.superblock.simulator.Plan;
import network.superblock.simulator.world.Liar.Lie;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** See docs/policy/reputation.md, "Waste". Every run also checks all invariants. */
class UnresponsiveRollupTest {

  /**
   * The last two slots in which the rollup is unresponsive. The queue needs the time before to
   * learn.
   */
  private static final Duration MEASURED = Duration.ofSeconds(24);

  private static final Duration OUTAGE = Duration.ofSeconds(42);

  @Test
  void aRollupThatNeverVotesLeavesItsPartnerMostOfItsTimeAndRecovers() {
    assertPartnerGoesOn((world, rollup) -> world.liars().lie(rollup, Lie.NO_VOTE));
  }

  @Test
  void soDoesOneWhosePlanningNodeIsAway() {
    assertPartnerGoesOn((_, rollup) -> rollup.planningNode().goAwayFor(OUTAGE.toMillis()));
  }

  /** Each call takes almost as long as the queue waits, or longer. */
  @ParameterizedTest
  @ValueSource(ints = {400, 900, 5_000})
  void soDoesOneWhosePlanningNodeIsSlow(int millis) {
    assertPartnerGoesOn(
        (_, rollup) -> rollup.planningNode().becomeSlowerFor(OUTAGE.toMillis(), millis));
  }

  private static void assertPartnerGoesOn(BiConsumer<World, Rollup> outage) {
    var world = new World(Plan.quiet(1, 3), Parts.SOUND, Settings.SHIPPED);
    var clock = world.stage().clock();
    var end = world.endOfFaults();
    world.xts().trustAllSigners();
    clock.at(end.minus(OUTAGE), () -> outage.accept(world, world.rollups().getFirst()));
    for (var at = end.minusSeconds(40); at.isBefore(end); at = at.plusSeconds(1)) {
      clock.at(at, () -> submit(world, A));
      clock.at(at, () -> submit(world, C));
    }
    var decisions = new ArrayList<Decided>();
    world
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof Decided decided
              && !world.isCalm()
              && clock.now().isAfter(end.minus(MEASURED))) {
            decisions.add(decided);
          }
        });

    world.run();

    assertThat(decisions)
        .filteredOn(each -> each.decision() instanceof Abort(AbortReason.TimedOut _, _))
        .hasSizeLessThanOrEqualTo(2);
    assertThat(decisions).filteredOn(each -> each.decision().isCommit()).hasSizeGreaterThan(12);
    assertThat(world.xts().statuses().values()).allMatch(FinalChecks::isSettled);
  }

  private static void submit(World world, ChainId partner) {
    var xt = world.users().request(XtKind.PING_PONG, List.of(partner, B));
    world.users().submit(xt, Duration.ofMinutes(5));
  }
}
