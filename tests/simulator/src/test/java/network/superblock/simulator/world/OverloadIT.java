package network.superblock.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.simulator.ethereum.ExecutionTime;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** See docs/policy/order.md, "Bundles". Every run also checks all invariants. */
@Tag("acceptance")
class OverloadIT {

  /**
   * The capacity is the largest bundle that such a machine plans and commits in one block of 1 s.
   * Jitter changes the result of a single short run by a third, so each load runs with eight seeds.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a slow block store, 30, 5, 100, 30, 30, 11",
    "a block store that needs most of a block time, 20, 2, 350, 15, 20, 6",
    "slow Kafka, 40, 8, 100, 10, 80, 8",
    "slow clients, 60, 8, 200, 10, 40, 12",
  })
  @Tag("nightly")
  void threeTimesTheCapacityCommitsNearlyAsMuchAsThePeak(
      String machine,
      int build,
      int perLeg,
      int verify,
      int verifyPerLeg,
      int kafka,
      int capacity) {
    var clients = new ExecutionTime(build, perLeg);
    var verifyingClients = new ExecutionTime(verify, verifyPerLeg);
    var commits =
        DoubleStream.of(0.7, 1, 3)
            .map(share ->
                LongStream.rangeClosed(1, 8)
                    .mapToObj(seed -> new Load(seed, clients, verifyingClients, kafka))
                    .mapToDouble(load -> load.offering(XtKind.BRIDGE, share * capacity).run())
                    .average()
                    .orElseThrow())
            .toArray();

    var peak = DoubleStream.of(commits).max().orElseThrow();
    assertThat(commits[2]).as(machine).isGreaterThanOrEqualTo(0.8 * peak);
    assertThat(commits[2]).as(machine).isGreaterThanOrEqualTo(0.65 * capacity);
  }

  @Test
  void aStarvedNetworkKeepsCommittingAndEndsNoXtBeforeItsDeadline() {
    var load =
        new Load(1, new ExecutionTime(20, 2), new ExecutionTime(350, 15), 20)
            .ofSignersWithReputation()
            .offering(XtKind.BRIDGE, 12);

    assertThat(load.run()).isGreaterThan(3.5);

    // The queue keeps trying a slightly larger bundle, and such a try may time out.
    assertThat(countTimeouts(load)).isLessThanOrEqualTo(load.decisions().size() / 10);
    assertThat(load.world().xts().statuses().values())
        .allMatch(status -> FinalChecks.isSettled(status) || status instanceof XtStatus.Expired);
  }

  /** The seeds choose the block times. The danger is greatest if they differ. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void onePauseOfTheQueueDoesNotMakeAllLaterPlansLate(long seed) {
    var load =
        new Load(
                seed,
                Settings.SHIPPED.withSlowBlocks(0.5),
                ExecutionTime.USUAL,
                ExecutionTime.USUAL,
                4)
            .offering(XtKind.TELLING_HEIGHT, 1);
    var hasPaused = new AtomicBoolean();
    load.world()
        .stage()
        .topics()
        .slot()
        .watch(entry -> {
          if (entry.record() instanceof SlotRecord.StartSc && !hasPaused.getAndSet(true)) {
            load.world().queue().pauseFor(2_500);
          }
        });

    assertThat(load.run()).isGreaterThan(0.9);
  }

  @ParameterizedTest
  @EnumSource(names = {"DEADLOCK", "NEVER_SENT"})
  void xtsThatWaitInVainAbortAtOnceAndStarveNobody(XtKind stuck) {
    var load =
        new Load(1, ExecutionTime.USUAL, ExecutionTime.USUAL, 4)
            .offering(XtKind.PING_PONG, 3)
            .offering(stuck, 2);

    assertThat(load.run()).isGreaterThan(2.9);

    assertThat(countTimeouts(load)).isZero();
    var statuses = load.world().xts().statuses();
    assertThat(load.world().users().kinds())
        .allSatisfy((xt, kind) ->
            assertThat(statuses.get(xt) instanceof XtStatus.Aborted).isEqualTo(kind == stuck));
  }

  private static long countTimeouts(Load load) {
    return load.decisions().stream()
        .filter(end -> end.decision() instanceof Decision.Abort(AbortReason.TimedOut _, _))
        .count();
  }
}
