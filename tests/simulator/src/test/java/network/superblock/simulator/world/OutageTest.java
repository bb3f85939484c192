package network.superblock.simulator.world;

import static network.superblock.simulator.world.Scene.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.junit.jupiter.api.Test;

/** Nobody reaches Kafka, and clocks are wrong: the rollups' blocks come on time. */
class OutageTest {

  @Test
  void kafkaIsAwayWithAnOpenVote() {
    for (var outage : List.of(2_000, 10_000)) {
      kafkaIsAwayFor(outage, StartSc.class::isInstance);
      kafkaIsAwayFor(outage, message -> message instanceof Vote vote && vote.from().equals(A));
    }
  }

  /** The decision stands in the log and the rollup has not read it. */
  @Test
  void kafkaIsAwayRightAfterTheDecision() {
    for (var outage : List.of(2_000, 10_000)) {
      kafkaIsAwayFor(
          outage,
          message ->
              message instanceof Decided decided && decided.decision() instanceof Decision.Commit);
    }
  }

  /** One rollup has voted for the xT, and the other one against it. */
  @Test
  void kafkaIsAwayRightAfterADecisionAgainst() {
    for (var outage : List.of(2_000, 10_000)) {
      Scene.playFor(
          outage,
          s -> {
            var users = s.world().users();
            var failing = users.request(XtKind.FAILING_IN_BLOCK, List.of(A, Scene.B));
            s.after(5_400, () -> users.submit(failing, Duration.ofMinutes(5)));
            s.upon(
                message -> message instanceof Decided end && end.xts().contains(failing.id()),
                () -> s.world().stage().kafka().goAwayFor(outage));
          },
          s ->
              assertThat(s.world().xts().statuses().values())
                  .hasAtLeastOneElementOfType(XtStatus.Aborted.class));
    }
  }

  @Test
  void aServicesClockIsWrong() {
    for (var error : List.of(-400, 400)) {
      Scene.play(s -> s.fault(() -> s.world().replicas().forEach(r -> r.clock().goAheadBy(error))));
      Scene.play(s -> s.fault(() -> s.world().replicas().getFirst().clock().goAheadBy(error)));
      Scene.play(s -> s.fault(() -> s.world().store().clock().goAheadBy(error)));
      Scene.play(s -> s.fault(() -> s.world().queue().clock().goAheadBy(error)));
      Scene.play(s -> {
        s.world().invariants().excuseDelay(A, s.world().endOfFaults().plusSeconds(2));
        s.fault(() -> s.rollup(A).sequencer().clock().goAheadBy(error));
      });
    }
  }

  private static void kafkaIsAwayFor(int millis, Predicate<Object> from) {
    Scene.playFor(
        millis,
        s -> s.upon(from, () -> s.world().stage().kafka().goAwayFor(millis)),
        s -> assertThat(FinalChecks.isSettled(s.status())).isTrue());
  }
}
