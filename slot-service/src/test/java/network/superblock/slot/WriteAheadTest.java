package network.superblock.slot;

import static network.superblock.slot.Participants.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import network.superblock.embedded.Polling;
import network.superblock.messages.log.SlotEntry;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.Decision.AbortReason.VotedDown;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.VoteReleased;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.ConfigurableApplicationContext;

/** The slot topic's acknowledgement comes before everything that follows from a record. */
@Timeout(240)
class WriteAheadTest {

  private static final Duration GATHERING = Duration.ofSeconds(15);

  /** One history: each part needs what the part before has left. */
  @Test
  void nothingFollowsFromARecordBeforeTheLogHasAcknowledgedIt() throws Exception {
    try (var network = new TestNetwork(Instant.now());
        var participants = new Participants(network)) {
      var leader = network.publisher("one");
      participants.awaitBuilt(1);

      StartSc undecided;
      try (var held = HeldPoint.at("slot.decided.Decided")) {
        assertThat(held.isReachedWithin(LONG)).isTrue();
        var log = log(network);
        undecided = last(log, StartSc.class);
        assertThat(decisionsOn(undecided, log)).isEmpty();
        assertThat(current(leader)).contains("\"VOTING\"");
      }
      try (var held = HeldPoint.at("slot.acknowledged.StartSc")) {
        assertThat(held.isReachedWithin(LONG)).isTrue();
        // Whoever takes over finds it; here it was not told yet.
        var log = log(network);
        var started = last(log, StartSc.class);
        assertThat(started.slot()).isGreaterThan(undecided.slot());
        assertThat(decisionsOn(started, log)).isEmpty();
        assertThat(decisionsOn(undecided, log)).hasSizeLessThanOrEqualTo(1);
      }
      // Now and then the log answers before the leader can go on without the answer.
      var hasGathered = false;
      while (!hasGathered) {
        hasGathered = gathersWhileRecordsAreOnTheirWay(leader, participants);
      }
      participants.awaitBuilt(2);
      participants.assertThatNothingContradicts();
    }
  }

  /** A released vote and then the decision: two steps, one batch. */
  private static boolean gathersWhileRecordsAreOnTheirWay(
      ConfigurableApplicationContext leader, Participants participants) throws Exception {
    participants.awaitRest();
    var against = votesAgainst(leader);
    participants.changeTheirMind = true;
    StartSc start;
    try (var held = HeldPoint.at("slot.acknowledged.StartSc")) {
      participants.haveXts = true;
      assertThat(held.isReachedWithin(LONG)).isTrue();
      if (!Polling.until(GATHERING, () -> votesAgainst(leader) > against)) {
        return false;
      }
      start = participants.all(StartSc.class).getLast();
    } finally {
      participants.changeTheirMind = false;
    }
    await()
        .atMost(LONG)
        .until(() -> !decisionsOn(start, participants.all(Decided.class)).isEmpty());
    var decided = (Decided) decisionsOn(start, participants.all(Decided.class)).getFirst();
    // The timer or the other votes may have decided before the withdrawal came.
    if (!(decided.decision() instanceof Decision.Abort(VotedDown _, _))) {
      return false;
    }
    assertThat(participants.batchOf(decided))
        .anyMatch(record ->
            record instanceof VoteReleased released
                && released.instance().equals(start.instance()));
    return true;
  }

  private static double votesAgainst(ConfigurableApplicationContext leader) {
    var counter =
        leader
            .getBean(MeterRegistry.class)
            .find("superblock.scp.votes")
            .tag("ballot", "execution_failed")
            .counter();
    return counter == null ? 0 : counter.count();
  }

  /** All that the topic holds now. */
  private static List<SlotRecord> log(TestNetwork network) throws Exception {
    var read = new CopyOnWriteArrayList<SlotRecord>();
    try (var reader =
        network
            .topicsOf(TestNetwork.STORE)
            .readSlots(
                "look",
                SlotLogPosition.BEGINNING,
                entries -> entries.stream().map(SlotEntry::record).forEach(read::add))) {
      reader.caughtUp().toCompletableFuture().get(LONG.toSeconds(), TimeUnit.SECONDS);
    }
    return read;
  }

  private static <R extends SlotRecord> R last(List<SlotRecord> log, Class<R> type) {
    return log.stream().filter(type::isInstance).map(type::cast).toList().getLast();
  }

  private static List<SlotRecord> decisionsOn(StartSc start, List<? extends SlotRecord> log) {
    return log.stream()
        .filter(record ->
            record instanceof Decided decided && decided.instance().equals(start.instance()))
        .map(SlotRecord.class::cast)
        .toList();
  }

  private static String current(ConfigurableApplicationContext service) {
    var port = service.getEnvironment().getRequiredProperty("local.server.port");
    return RunningService.on(port).get("/api/v1/slots/current").body();
  }
}
