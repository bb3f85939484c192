package network.superblock.superblock;

import static java.util.Objects.requireNonNull;
import static network.superblock.api.superblock.SuperblockState.FINALIZED;
import static network.superblock.api.superblock.SuperblockState.INCLUDED;
import static network.superblock.api.superblock.SuperblockState.SENT;
import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.api.Problem;
import network.superblock.api.superblock.SuperblockEvent;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.superblock.check.SlotScript.WrittenSlot;
import network.superblock.testkit.CorruptedTopics;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** What users see, and what bad input does to the service. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("acceptance")
class SuperblockApiIT {

  private static final String EVENTS = "/api/v1/superblocks/events";
  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.SUPERBLOCK_SERVICE))
          .map(Topic::topicName)
          .toList();

  @AutoClose private final PublishingFixture fixture = PublishingFixture.start();
  private final RawHttp raw = fixture.service().raw();

  @Test
  void streamsEveryEventInOrder() {
    // Two superblocks make more than the five events that this test reads.
    fixture.build();
    var number = number(fixture.build());
    fixture.mineUntil(number, FINALIZED);
    var all = events(0, 5);
    assertThat(all.getFirst().as(SuperblockEvent.class).type()).isEqualTo("superblock-queued");

    var again = events(2, 3);
    assertThat(again).isEqualTo(all.subList(2, 5));
  }

  @Test
  void streamsAReorg() {
    var number = number(fixture.build());
    fixture.awaitStatus(number, SENT);
    fixture.l1.mine(1);
    fixture.awaitStatus(number, INCLUDED);
    fixture.l1.reorg(1);
    fixture.mineUntil(number, FINALIZED);

    var types = new ArrayList<String>();
    try (var events = raw.eventsAfter(EVENTS, 0)) {
      while (!types.contains("superblock-finalized")) {
        var event = events.next().as(SuperblockEvent.class);
        if (new SuperblockNumber(number).equals(event.number())) {
          types.add(event.type());
        }
      }
    }
    assertThat(types)
        .containsSubsequence(
            "superblock-included",
            "superblock-reorged",
            "superblock-included",
            "superblock-finalized");
  }

  @Test
  void streamsFromNowOnForAReaderThatCannotNameAnEvent() {
    var before = number(fixture.build());
    fixture.mineUntil(before, FINALIZED);
    var path = EVENTS + "?from=now";
    try (var events = raw.events(path)) {
      // The response's head has come: whatever happens from here on is streamed.
      var next = number(fixture.build());
      assertThat(number(events.next())).isEqualTo(next);
      // A superblock that stays unmined would hold back those of the next test.
      fixture.mineUntil(next, FINALIZED);
    }
    try (var events = raw.eventsAfter(path, 0)) {
      assertThat(number(events.next())).isLessThanOrEqualTo(before);
    }
  }

  @Test
  void saysThatEventsAreNotKeptAnyMore() {
    fixture.mineUntil(number(fixture.build()), FINALIZED);
    fixture.schema().execute("UPDATE settlement SET events_gone = 2");
    var response = raw.with("Last-Event-ID", "1").get(EVENTS);
    assertProblem(response, 410, "events-gone");
    assertThat(response.text()).contains("pruned after the retention of 7 days");
    assertThat(response.as(Problem.class).detail()).contains("connect without Last-Event-ID");
    assertThat(events(2, 1)).hasSize(1);
    fixture.schema().execute("UPDATE settlement SET events_gone = 0");
  }

  @Test
  void listsByCursor() {
    fixture.build();
    fixture.mineUntil(number(fixture.build()), FINALIZED);

    var first = fixture.api().list(1, null);
    var second = fixture.api().list(1, first.next());
    assertThat(first.items().getFirst().blocks()).isEqualTo(2);
    assertThat(second.items().getFirst().slot()).isLessThan(first.items().getFirst().slot());
  }

  @Test
  void refusesWhatItCannotUnderstand() {
    assertProblem(raw.get("/api/v1/superblocks/abc"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks/-1"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks/0x12"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks/999999999"), 404, "not-found");
    assertProblem(raw.get("/api/v1/superblocks/0x" + "ab".repeat(32)), 404, "not-found");
    assertProblem(raw.get("/api/v1/superblocks/latest/proofs/0"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks/999999999/proofs/77777"), 404, "not-found");
    assertProblem(raw.get("/api/v1/superblocks?limit=0"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks?slot=-1"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks/events?from=then"), 400, "invalid-parameter");
    assertProblem(raw.get("/api/v1/superblocks?cursor=%25"), 400, "invalid-parameter");
    assertThat(raw.get("/v3/api-docs").text()).contains("/api/v1/superblocks/{id}");
  }

  @Test
  void deadLettersWhatItCannotBelieveAndGoesOn() {
    fixture.mineUntil(number(fixture.build()), FINALIZED);
    var corrupted = CorruptedTopics.corrupt(fixture.network.raw(), fixture.service(), READ);

    fixture.mineUntil(number(fixture.build()), FINALIZED);
    corrupted.awaitDeadLettered();
  }

  private static long number(WrittenSlot slot) {
    return slot.number();
  }

  private static long number(RawHttp.Event event) {
    return requireNonNull(event.as(SuperblockEvent.class).number()).value();
  }

  private List<RawHttp.Event> events(long after, int count) {
    try (var events = raw.eventsAfter(EVENTS, after)) {
      return events.next(count);
    }
  }
}
