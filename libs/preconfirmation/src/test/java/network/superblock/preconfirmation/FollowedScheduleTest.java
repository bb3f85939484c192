package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.KEY;
import static network.superblock.preconfirmation.Samples.OTHER_KEY;
import static network.superblock.preconfirmation.TestNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.lookahead.FollowedLookahead;
import network.superblock.preconfirmation.lookahead.ScheduleSource;
import network.superblock.preconfirmation.lookahead.SlotAssignment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.MemoryStorage;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** A schedule that is read and followed over HTTP, from a server that may do anything. */
@Timeout(120)
class FollowedScheduleTest {

  private static final Address FIRST = KEY.address();
  private static final Address SECOND = OTHER_KEY.address();

  @Test
  void aPromiseWaitsUntilItsWindowIsAnnounced() {
    var config = TestNode.config();
    var storage = new MemoryStorage(config.caches());
    try (var server = new ScheduleServer(0, schedule("1"));
        var lookahead = follow(server);
        var a = TestNode.start();
        var b = TestNode.start(config, storage, lookahead, TestNode.CLOCK).connect(a)) {
      var block = Samples.chain(1).getFirst();
      a.sdk().publish(block, Samples.txList(1)).join();
      eventually("it waits", () -> !b.events(SdkEvent.CommitmentPending.class).isEmpty());
      assertThat(b.events(SdkEvent.CommitmentPending.class).getFirst().reason())
          .isEqualTo(ValidationReason.MISSING_SCHEDULE);
      server.send(event(window(0, Samples.WINDOW_END, FIRST)));
      eventually("it is kept", () -> b.headNumber() == 1);
      assertThat(b.events(SdkEvent.Refused.class)).as("nobody is blamed").isEmpty();
    }
  }

  @Test
  void whatWasKnownStaysKnownWhileTheSourceIsAway() {
    var server = new ScheduleServer(0, schedule("7", window(10, 20, FIRST), vacant(20, 30)));
    try (var lookahead = follow(server)) {
      eventually("the schedule", () -> lookahead.end() == 30);
      assertThat(at(lookahead, 11)).isEqualTo(known(FIRST, 20));
      assertThat(at(lookahead, 25)).isEqualTo(new SlotAssignment.Impossible());
      assertThat(at(lookahead, 31)).isEqualTo(new SlotAssignment.Unknown());
      eventually("its events", () -> server.followedFrom().contains("7"));
      server.send(event(window(10, 20, SECOND)));
      eventually("a later word", () -> at(lookahead, 11).equals(known(SECOND, 20)));
      server.close();

      try (var again = new ScheduleServer(server.port(), schedule("9", window(40, 50, FIRST)))) {
        eventually("what came since", () -> at(lookahead, 45).equals(known(FIRST, 50)));
        eventually("its events", () -> again.followedFrom().contains("9"));
        assertThat(at(lookahead, 19)).isEqualTo(known(SECOND, 20));
        assertThat(at(lookahead, 35))
            .as("told to nobody here")
            .isEqualTo(new SlotAssignment.Unknown());
      }
    } finally {
      server.close();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", // status 503
        "not JSON",
        "{}",
        "{\"turns\": [{\"start\": 1, \"end\": 2}]}",
        "{\"turns\": [{\"start\": 2, \"end\": 2, \"signer\": null}]}",
        "{\"turns\": [{\"start\": -1, \"end\": 2, \"signer\": null}]}",
        "{\"turns\": [{\"start\": 1, \"end\": 2, \"signer\": \"0x12\"}]}",
        "{\"lastEventId\": \"a\\nb\", \"turns\": []}",
        "huge"
      })
  void aWrongResponseTeachesNothingAndIsAskedForAgain(String response) {
    var wrong = response.equals("huge") ? " ".repeat(2 << 20) : response;
    try (var server = new ScheduleServer(0, wrong);
        var lookahead = follow(server)) {
      eventually("another try", () -> server.readings() > 1);
      assertThat(lookahead.end()).isZero();
      server.publish(schedule("1", window(10, 20, FIRST)));
      eventually("the schedule", () -> lookahead.end() == 20);
    }
  }

  @Test
  void anOutageIsOneWarningAndOneAllClear() {
    var logger = (Logger) LoggerFactory.getLogger(FollowedLookahead.class);
    var log = new ListAppender<ILoggingEvent>();
    log.start();
    logger.setLevel(Level.INFO);
    logger.addAppender(log);
    try (var server = new ScheduleServer(0, "");
        var lookahead = follow(server)) {
      eventually("three tries", () -> server.readings() > 3);
      server.publish(schedule("1"));
      server.send(event(window(10, 20, FIRST)));
      eventually("the event", () -> lookahead.end() == 20);
      assertThat(log.list).map(ILoggingEvent::getLevel).containsExactly(Level.WARN, Level.INFO);
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }
  }

  @Test
  void eventsComeInAnyFormThatTheStandardAllows() {
    try (var server = new ScheduleServer(0, schedule("1"));
        var lookahead = follow(server)) {
      var lines = "{\"turns\":\r\ndata:[" + window(10, 20, FIRST) + "]}";
      server.send(": a comment\n\nid: 2\r\nevent: turns\r\ndata: " + lines + "\r\n");
      server.send("\r\n");
      eventually("the turn", () -> lookahead.end() == 20);
    }
  }

  @Test
  void aStreamThatIsWrongOrUnresponsiveIsOpenedAgain() {
    try (var server = new ScheduleServer(0, schedule("1", window(10, 20, FIRST)))) {
      try (var lookahead = follow(server)) {
        server.send("data: {}\n\n");
        eventually("a second stream", () -> server.followedFrom().size() == 2);
        server.send("data: " + " ".repeat(2 << 20));
        eventually("a third stream", () -> server.followedFrom().size() == 3);
        assertThat(at(lookahead, 11)).isEqualTo(known(FIRST, 20));
      }
      // Nothing is sent on them, not even a comment.
      try (var lookahead = follow(server, Duration.ofMillis(100))) {
        eventually("two more", () -> server.followedFrom().size() > 5);
        assertThat(at(lookahead, 11)).isEqualTo(known(FIRST, 20));
      }
    }
  }

  @Test
  void aSourceWithoutEventsIsReadAgainAndAgain() {
    var windows = "{\"turns\": [%s]}";
    try (var server = new ScheduleServer(0, windows.formatted(window(10, 20, FIRST)));
        var lookahead = follow(server)) {
      eventually("the schedule", () -> lookahead.end() == 20);
      server.publish(windows.formatted(window(20, 30, SECOND)));
      eventually("the next one", () -> lookahead.end() == 30);
      assertThat(server.followedFrom()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ftp://host/schedule", "/schedule", "https://me:secret@host/schedule"})
  void anAddressThatCannotBeReadIsRefused(String address) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ScheduleSource.at(URI.create(address)))
        .withMessageContaining("schedule");
  }

  private static FollowedLookahead follow(ScheduleServer server) {
    return follow(server, Duration.ofMinutes(1));
  }

  private static FollowedLookahead follow(ScheduleServer server, Duration idleTimeout) {
    return FollowedLookahead.follow(
        new ScheduleSource(
            server.address(),
            Duration.ofMinutes(1),
            idleTimeout,
            Duration.ofMillis(10),
            Duration.ofMillis(50)));
  }

  private static SlotAssignment at(FollowedLookahead lookahead, long time) {
    return lookahead.assignmentOf(UInt256.of(time), UInt256.ZERO);
  }

  private static SlotAssignment known(Address signer, long end) {
    return new SlotAssignment.Known(signer, UInt256.of(end));
  }

  private static String schedule(String lastEventId, String... windows) {
    return "{\"lastEventId\": \"%s\", \"turns\": [%s]}"
        .formatted(lastEventId, String.join(",", windows));
  }

  private static String event(String window) {
    return "data: {\"turns\": [" + window + "]}\n\n";
  }

  private static String window(long start, long end, Address signer) {
    return entry(start, end, Optional.of(signer));
  }

  private static String vacant(long start, long end) {
    return entry(start, end, Optional.empty());
  }

  private static String entry(long start, long end, Optional<Address> signer) {
    return "{\"start\": %d, \"end\": %d, \"signer\": %s}"
        .formatted(start, end, signer.map(address -> "\"" + address + "\"").orElse("null"));
  }
}
