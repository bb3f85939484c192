package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.api.slot.CurrentSlot;
import network.superblock.client.ApiException;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason.CutOff;
import network.superblock.protocol.message.vote.Decision.AbortReason.LeaderChanged;
import network.superblock.protocol.message.vote.Decision.AbortReason.TimedOut;
import network.superblock.protocol.message.vote.Decision.AbortReason.VotedDown;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The publisher's leader is killed, or stopped and continued, in each state of a slot; its other
 * replica goes on with the slot. See docs/spec/log.md, "Leadership and the log".
 */
@WholeNetwork
@Tag("nightly")
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class FailoverIT {

  private static final String FIRST = ProcessDevnet.FIRST_REPLICA;
  private static final String SECOND = ProcessDevnet.SECOND_REPLICA;

  private final ProcessDevnet network;
  private final List<BlockCount> blocks;

  FailoverIT(ProcessDevnet network) {
    this.network = network;
    this.blocks = network.countBlocks(A, B);
  }

  @AfterEach
  void noBlockWasLate() {
    blocks.forEach(BlockCount::assertOnTime);
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  /** In Locked: what was started is in the log. */
  @Test
  void theOtherReplicaGoesOnWhenTheLeaderIsKilled() {
    killAfter(StartSc.class);
  }

  /** In Free, before and after a decision. */
  @ParameterizedTest
  @ValueSource(classes = {StartSlot.class, Decided.class})
  void theOtherReplicaGoesOnWhenTheLeaderIsKilledAfter(Class<?> record) {
    killAfter(record);
  }

  @Test
  void theOtherReplicaGoesOnWhenTheLeaderIsKilledInSealing() {
    killAfter(RequestSeal.class);
  }

  /** Nothing of the batch is in the log: it is as if the leader had never decided it. */
  @ParameterizedTest
  @ValueSource(classes = {StartSlot.class, Decided.class})
  void theOtherReplicaDecidesWhatTheLeaderHadNotWritten(Class<?> record) {
    killAt("slot.decided." + record.getSimpleName());
  }

  /** In Locked. */
  @Test
  void aStoppedLeaderStepsDownWhenItWakesUp() {
    stopBefore(Decided.class);
  }

  /** Between two slots, in Free and in Sealing. */
  @ParameterizedTest
  @ValueSource(classes = {StartSlot.class, StartSc.class, SlotClosed.class})
  void aLeaderStepsDownWhenItWakesUpAndWasStoppedBefore(Class<? extends SlotRecord> record) {
    stopBefore(record);
  }

  @ParameterizedTest
  @ValueSource(strings = {"KILL", "STOP"})
  void theOtherReplicaLeadsWithinThreeSeconds(String signal) {
    var leader = leader();
    network.signal(signal, leader);
    try {
      await().atMost(Duration.ofSeconds(3)).until(() -> replicaIs(other(leader), "LEADING"));
    } finally {
      if (signal.equals("STOP")) {
        network.signal("CONT", leader);
      }
    }
    network.awaitReady(leader);
  }

  private void killAfter(Class<?> record) {
    killAt("slot.acknowledged." + record.getSimpleName());
  }

  private void killAt(String point) {
    var leader = leader();
    awaitNewSlot(leader);
    var payment = Payment.send(network);

    network.arm(leader, point, "halt");
    var xt = network.submitPingPong();
    network.awaitReached(leader, point);
    otherTakesOver(leader);
    settles(xt);
    payment.arrives();
    network.awaitReady(leader);
  }

  /** It stands before its append: what it writes when it wakes up is late and is ignored. */
  private void stopBefore(Class<? extends SlotRecord> record) {
    var leader = leader();
    awaitNewSlot(leader);

    var term = current(leader).term();
    var point = "slot.decided." + record.getSimpleName();
    network.arm(leader, point, "pause");
    var xt = network.submitPingPong();
    network.awaitReached(leader, point);
    network.signal("STOP", leader);
    try {
      otherTakesOver(leader);
    } finally {
      // Its threads stop one after the other, so an earlier release could let it write in time.
      network.disarm();
      network.signal("CONT", leader);
    }
    Await.within(TestDevnet.LIMIT).until(() -> replicaIs(leader, "FOLLOWING"));
    assertThat(settles(xt).late(term)).hasAtLeastOneElementOfType(record);
  }

  /** Waits for a slot of which nearly all is left. */
  private void awaitNewSlot(String leader) {
    var last = slotOf(leader);
    Await.within(TestDevnet.LIMIT)
        .alias("a slot after %d opens".formatted(last))
        .until(() -> slotOf(leader) > last);
  }

  private void otherTakesOver(String leader) {
    var successor = other(leader);
    Await.within(TestDevnet.LIMIT).until(() -> replicaIs(successor, "LEADING"));
  }

  /** Nothing but a vote or the time speaks against the xT. */
  private Audit settles(XtRequest xt) {
    network.finalized(xt.id());
    var audit = Audit.of(network);
    audit.requireAtomic(xt);
    for (var reason : audit.abortsOf(xt.id())) {
      assertThat(reason)
          .isInstanceOfAny(VotedDown.class, TimedOut.class, CutOff.class, LeaderChanged.class);
    }
    return audit;
  }

  private String leader() {
    Await.within(TestDevnet.LIMIT)
        .alias("one replica leads, the other follows")
        .until(() ->
            (replicaIs(FIRST, "LEADING") && replicaIs(SECOND, "FOLLOWING"))
                || (replicaIs(SECOND, "LEADING") && replicaIs(FIRST, "FOLLOWING")));
    return replicaIs(FIRST, "LEADING") ? FIRST : SECOND;
  }

  private static String other(String replica) {
    return replica.equals(FIRST) ? SECOND : FIRST;
  }

  private boolean replicaIs(String replica, String role) {
    try {
      return current(replica).replica().equals(role);
    } catch (ApiException.Unreachable | ApiException.Refused _) {
      return false;
    }
  }

  private long slotOf(String replica) {
    return current(replica).slot().map(it -> it.slot().value()).orElse(0L);
  }

  private CurrentSlot current(String replica) {
    return network.clientOf(replica).slots().current();
  }
}
