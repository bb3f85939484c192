package network.superblock.superblock;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.messages.Role;
import network.superblock.messages.Topic;
import network.superblock.superblock.check.SlotScript.WrittenSlot;
import network.superblock.testkit.SpoiledTopics;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What users see, and what bad input does to the service. */
@Timeout(240)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SuperblockApiTest {

  private static final List<String> READ =
      Stream.of(Topic.values())
          .filter(topic -> topic.readers().contains(Role.SUPERBLOCK_SERVICE))
          .map(Topic::topicName)
          .toList();

  @AutoClose private final PublishingFixture fixture = PublishingFixture.start();
  private final HttpClient http = HttpClient.newHttpClient();

  @Test
  void streamsEveryEventInOrder() throws Exception {
    // Two superblocks make more than the five events that this test reads.
    fixture.build();
    var number = number(fixture.build());
    fixture.mineUntil(number, "FINALIZED");
    var all = events(0, 5);
    assertThat(all.getFirst().get("type").asString()).isEqualTo("superblock-queued");

    var again = events(2, 3);
    assertThat(again).isEqualTo(all.subList(2, 5));
  }

  @Test
  void streamsAReorg() throws Exception {
    var number = number(fixture.build());
    fixture.awaitStatus(number, "SENT");
    fixture.l1.mine(1);
    fixture.awaitStatus(number, "INCLUDED");
    fixture.l1.reorg(1);
    fixture.mineUntil(number, "FINALIZED");

    var types = new ArrayList<String>();
    try (var lines = lines(eventsAfter(0))) {
      for (var line : (Iterable<String>) lines::iterator) {
        if (!line.startsWith("data:")) {
          continue;
        }
        var event = JsonMapper.shared().readTree(line.substring(5));
        if (event.path("number").asLong(-1) != number) {
          continue;
        }
        types.add(event.get("type").asString());
        if (types.getLast().equals("superblock-finalized")) {
          break;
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
  void streamsFromNowOnForAReaderThatCannotNameAnEvent() throws Exception {
    var before = number(fixture.build());
    fixture.mineUntil(before, "FINALIZED");
    var uri = fixture.service().base().resolve("/api/v1/superblocks/events?from=now");
    var request = HttpRequest.newBuilder(uri).build();
    try (var lines = lines(request)) {
      // The answer's head has come: whatever happens from here on is streamed.
      var next = number(fixture.build());
      var first = lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
      assertThat(JsonMapper.shared().readTree(first.substring(5)).get("number").asLong())
          .isEqualTo(next);
    }
    var named = HttpRequest.newBuilder(uri).header("Last-Event-ID", "0").build();
    assertThat(read(named, 1).getFirst().get("number").asLong()).isLessThanOrEqualTo(before);
  }

  @Test
  void saysThatEventsAreNotKeptAnyMore() throws Exception {
    fixture.mineUntil(number(fixture.build()), "FINALIZED");
    fixture.schema().execute("UPDATE settlement SET events_gone = 2");
    var answer = http.send(eventsAfter(1), BodyHandlers.ofString());
    assertThat(answer.statusCode()).isEqualTo(410);
    assertThat(answer.body()).contains("events-gone", "connect without Last-Event-ID");
    assertThat(events(2, 1)).hasSize(1);
    fixture.schema().execute("UPDATE settlement SET events_gone = 0");
  }

  @Test
  void listsByCursor() {
    fixture.build();
    fixture.mineUntil(number(fixture.build()), "FINALIZED");

    var first = fixture.json("/api/v1/superblocks?limit=1");
    var second = fixture.json("/api/v1/superblocks?limit=1&cursor=" + first.get("next").asString());
    assertThat(first.at("/items/0/blocks").asLong()).isEqualTo(2);
    assertThat(second.at("/items/0/slot").asLong()).isLessThan(first.at("/items/0/slot").asLong());
  }

  @Test
  void refusesWhatItCannotUnderstand() {
    problem("/api/v1/superblocks/abc", 400, "invalid-parameter");
    problem("/api/v1/superblocks/-1", 400, "invalid-parameter");
    problem("/api/v1/superblocks/0x12", 400, "invalid-parameter");
    problem("/api/v1/superblocks/999999999", 404, "not-found");
    problem("/api/v1/superblocks/0x" + "ab".repeat(32), 404, "not-found");
    problem("/api/v1/superblocks/latest/proofs/0", 400, "invalid-parameter");
    problem("/api/v1/superblocks/999999999/proofs/77777", 404, "not-found");
    problem("/api/v1/superblocks?limit=0", 400, "invalid-parameter");
    problem("/api/v1/superblocks/events?from=then", 400, "invalid-parameter");
    problem("/api/v1/superblocks?cursor=%25", 400, "invalid-parameter");
    assertThat(fixture.service().get("/v3/api-docs").body()).contains("/api/v1/superblocks/{id}");
  }

  @Test
  void putsAsideWhatItCannotBelieveAndGoesOn() {
    fixture.mineUntil(number(fixture.build()), "FINALIZED");
    var spoiled = SpoiledTopics.spoil(fixture.network.raw(), fixture.service(), READ);

    fixture.mineUntil(number(fixture.build()), "FINALIZED");
    spoiled.awaitPutAside();
  }

  private static long number(WrittenSlot slot) {
    return slot.number();
  }

  private List<JsonNode> events(long after, int count) throws Exception {
    return read(eventsAfter(after), count);
  }

  private HttpRequest eventsAfter(long event) {
    return HttpRequest.newBuilder(fixture.service().base().resolve("/api/v1/superblocks/events"))
        .header("Last-Event-ID", Long.toString(event))
        .build();
  }

  private List<JsonNode> read(HttpRequest request, int count) throws Exception {
    try (var lines = lines(request)) {
      return lines
          .filter(line -> line.startsWith("data:"))
          .limit(count)
          .map(line -> JsonMapper.shared().readTree(line.substring(5)))
          .toList();
    }
  }

  private Stream<String> lines(HttpRequest request) throws Exception {
    return http.send(request, BodyHandlers.ofLines()).body();
  }

  private void problem(String path, int status, String type) {
    var answer = fixture.service().get(path);
    assertThat(answer.statusCode()).as(path).isEqualTo(status);
    var problem = JsonMapper.shared().readTree(answer.body());
    assertThat(problem.get("type").asString()).isEqualTo("urn:superblock:problem:" + type);
    assertThat(problem.get("detail").asString()).doesNotContain("Exception", "java.");
  }
}
