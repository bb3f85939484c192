package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.UncheckedIOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import network.superblock.devnet.Await;
import network.superblock.devnet.rest.RestClient;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.Decision.AbortReason.CutOff;
import network.superblock.protocol.message.Decision.AbortReason.LeaderChanged;
import network.superblock.protocol.message.Decision.AbortReason.TimedOut;
import network.superblock.protocol.message.Decision.AbortReason.VotedDown;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.SlotRecord.StartSlot;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The publisher's leader is killed, or stopped and continued, in each state of a slot; its other
 * replica goes on with the slot. See docs/protocol.md, "Leadership and the log".
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class FailoverTest {

  private static final String FIRST = "slot-service";
  private static final String SECOND = "slot-service-second";

  private final CrashNetwork network;

  FailoverTest(CrashNetwork network) {
    this.network = network;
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
  @EachRow
  @ValueSource(classes = {StartSlot.class, Decided.class})
  void theOtherReplicaGoesOnWhenTheLeaderIsKilledAfter(Class<?> record) {
    killAfter(record);
  }

  @Test
  @EachRow
  void theOtherReplicaGoesOnWhenTheLeaderIsKilledInSealing() {
    killAfter(RequestSeal.class);
  }

  /** Nothing of the batch is in the log: it is as if the leader had never decided it. */
  @ParameterizedTest
  @EachRow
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
  @EachRow
  @ValueSource(classes = {StartSlot.class, StartSc.class, SlotClosed.class})
  void aLeaderStepsDownWhenItWakesUpAndWasStoppedBefore(Class<? extends SlotRecord> record) {
    stopBefore(record);
  }

  @ParameterizedTest
  @EachRow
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
    network.awaitReady(at(leader));
  }

  private void killAfter(Class<?> record) {
    killAt("slot.acknowledged." + record.getSimpleName());
  }

  private void killAt(String point) {
    awaitNewSlot(leader());
    var payment = Payment.send(network);
    // On a busy machine the other replica may have taken over meanwhile.
    var leader = leader();
    network.arm(leader, point, "halt");
    var xt = submit();
    network.awaitReached(leader, point);
    otherTakesOver(leader);
    settles(xt);
    payment.arrives();
    network.awaitReady(at(leader));
  }

  /** It stands before its append: what it writes when it wakes up is late and is ignored. */
  private void stopBefore(Class<? extends SlotRecord> record) {
    awaitNewSlot(leader());
    // On a busy machine the other replica may have taken over meanwhile.
    var leader = leader();
    var term = new Term(current(leader).get("term").asLong());
    var point = "slot.decided." + record.getSimpleName();
    network.arm(leader, point, "pause");
    var xt = submit();
    network.awaitReached(leader, point);
    network.signal("STOP", leader);
    try {
      otherTakesOver(leader);
    } finally {
      // Its threads stop one after the other, so an earlier release could let it write in time.
      network.disarm();
      network.signal("CONT", leader);
    }
    Await.within(CrashNetwork.LIMIT).until(() -> replicaIs(leader, "FOLLOWING"));
    assertThat(settles(xt).late(term)).hasAtLeastOneElementOfType(record);
  }

  /** Waits for a slot of which nearly all is left. */
  private void awaitNewSlot(String leader) {
    var last = current(leader).at("/slot/slot").asLong();
    Await.within(CrashNetwork.LIMIT)
        .alias("a slot after %d opens".formatted(last))
        .until(() -> current(leader).at("/slot/slot").asLong() > last);
  }

  private XtRequest submit() {
    var xt = network.signPingPong();
    network.submit(xt);
    return xt;
  }

  private void otherTakesOver(String leader) {
    var successor = other(leader);
    Await.within(CrashNetwork.LIMIT).until(() -> replicaIs(successor, "LEADING"));
  }

  /** Nothing but a vote or the time speaks against the xT. */
  private Audit settles(XtRequest xt) {
    if (!network.endsFinalized(xt.id())) {
      network.commitAnXt();
    }
    var audit = Audit.of(network);
    audit.requireAtomic(xt);
    for (var reason : audit.abortsOf(xt.id())) {
      assertThat(reason)
          .isInstanceOfAny(VotedDown.class, TimedOut.class, CutOff.class, LeaderChanged.class);
    }
    return audit;
  }

  private String leader() {
    Await.within(CrashNetwork.LIMIT)
        .alias("one replica leads, the other follows")
        .until(() ->
            (replicaIs(FIRST, "LEADING") && replicaIs(SECOND, "FOLLOWING"))
                || (replicaIs(SECOND, "LEADING") && replicaIs(FIRST, "FOLLOWING")));
    return replicaIs(FIRST, "LEADING") ? FIRST : SECOND;
  }

  private static String other(String replica) {
    return replica.equals(FIRST) ? SECOND : FIRST;
  }

  private boolean replicaIs(String replica, String standing) {
    try {
      return current(replica).get("replica").asString().equals(standing);
    } catch (UncheckedIOException | IllegalStateException _) {
      return false;
    }
  }

  private JsonNode current(String replica) {
    try (var rest = new RestClient(at(replica))) {
      return rest.get("/api/v1/slots/current").required();
    }
  }

  private URI at(String replica) {
    return replica.equals(FIRST)
        ? network.devnet().endpoints().slotService()
        : network.secondReplica();
  }
}
