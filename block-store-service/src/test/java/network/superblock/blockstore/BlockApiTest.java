package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static network.superblock.blockstore.TestStore.B;
import static network.superblock.blockstore.TestStore.PARTNER;
import static network.superblock.blockstore.TestStore.RETENTION;
import static network.superblock.blockstore.TestStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.blockstore.postgres.BlockQueries;
import network.superblock.ethereum.Vectors;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.SuperblockStatus.Finalized;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The stored blocks as people and tools see them. */
@Timeout(300)
class BlockApiTest {

  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);
  private final TestRollup b = store.rollup(B);
  private final TestRollup partner = store.rollup(PARTNER);
  private final TestPublisher publisher = store.publisher;

  @BeforeEach
  void open() {
    publisher.open();
  }

  @Test
  void showsABlockByNumberHashAndLatest() throws Exception {
    var block = included(a);
    for (var name : List.of(block.number().toString(), block.hash().toString(), "latest")) {
      var path = "/chains/11111/blocks/" + name;
      assertThat(get(path))
          .contains(
              hashOf(block), "\"finality\":\"INCLUDED\"", "\"chainId\":11111", "\"superblock\":");
    }
    var rlp = bytes("/chains/11111/blocks/" + block.hash());
    assertThat(rlp.statusCode()).isEqualTo(200);
    assertThat(rlp.headers().firstValue("content-type")).hasValue("application/octet-stream");
    assertThat(rlp.body()).isEqualTo(block.block().toArray());
  }

  /** Candidate blocks hold legs that anyone could send alone. */
  @Test
  void showsNoCandidateBlock() throws Exception {
    var xt = TestRollup.xt("secret " + publisher.slot(), b, partner);
    var instance = publisher.start(xt);
    var candidate = b.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(store.verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    assertThat(get("/chains/22222/blocks/" + candidate.hash())).contains("problem:not-found");
    assertThat(get("/blocks/" + candidate.hash())).isEqualTo("{\"items\":[]}");
    publisher.abort(instance, xt);
  }

  @Test
  void listsBlocksNewestFirstByCursor() throws Exception {
    var first = included(a);
    var second = included(a);
    var page = get("/chains/11111/blocks?limit=1");
    assertThat(page).contains(hashOf(second)).doesNotContain(hashOf(first));
    var cursor = page.replaceAll("(?s).*\"next\":\"([^\"]+)\".*", "$1");
    assertThat(get("/chains/11111/blocks?limit=1&cursor=" + cursor)).contains(hashOf(first));
  }

  @Test
  void searchesAllChainsForABlock() throws Exception {
    var earlier = included(a);
    var onA = included(a);
    var onB = included(b);
    assertThat(get("/blocks/" + onB.hash())).contains(hashOf(onB)).doesNotContain(":11111,");
    assertThat(get("/blocks/" + earlier.number()))
        .contains(hashOf(earlier))
        .doesNotContain(hashOf(onA));
    assertThat(get("/blocks/latest")).contains(hashOf(onA), hashOf(onB));
    var page = get("/blocks/latest?limit=1");
    assertThat(page).contains(hashOf(onA)).doesNotContain(hashOf(onB));
    var cursor = page.replaceAll("(?s).*\"next\":\"([^\"]+)\".*", "$1");
    assertThat(get("/blocks/latest?limit=1&cursor=" + cursor)).contains(hashOf(onB));
    assertThat(get("/blocks/0x12")).contains("problem:invalid-parameter");
  }

  @Test
  void saysWhatIsWrongWithARequest() throws Exception {
    assertThat(get("/chains/11111/blocks/0x12")).contains("problem:invalid-parameter");
    assertThat(get("/chains/11111/blocks/-1")).contains("problem:invalid-parameter");
    assertThat(get("/chains/0/blocks/1")).contains("problem:invalid-parameter");
    assertThat(get("/chains/x/blocks/1")).contains("problem:invalid-parameter");
    assertThat(get("/chains/11111/blocks?limit=0")).contains("problem:invalid-parameter");
    for (var path :
        List.of(
            "/chains/-1/blocks/1",
            "/chains/99999999999999999999/blocks/1",
            "/chains/11111/blocks/99999999999999999999",
            "/chains/11111/blocks?limit=abc",
            "/chains/11111/blocks?cursor=%25",
            "/chains/11111/blocks?cursor=" + "9".repeat(500))) {
      assertThat(get(path))
          .as(path)
          .contains("problem:invalid-parameter", "\"status\":400")
          .doesNotContain("Exception", "java.");
    }
    assertThat(get("/chains/33333/blocks/latest")).contains("problem:not-found", "\"status\":404");
  }

  @Test
  void streamsEverythingAfterTheLastEventThatWasSeen() throws Exception {
    // This also settles what earlier tests left, so that the events below concern one block.
    included(a);
    var from = store.bean(BlockQueries.class).lastEventId().blockOptional().orElseThrow();
    var block = included(a);
    finalizeLast();
    assertThat(events("/chains/11111/blocks/events", from, 3))
        .containsExactly("ACCEPTED", "INCLUDED", "FINALIZED");
    assertThat(events("/blocks/events", from, 3))
        .containsExactly("ACCEPTED", "INCLUDED", "FINALIZED");
    eventually(() ->
        assertThat(get("/chains/11111/blocks/" + block.hash()))
            .contains("\"finality\":\"FINALIZED\""));
  }

  @Test
  void keepsFinalBlocksForAsLongAsTheOperatorChooses() throws Exception {
    var old = "/chains/11111/blocks/" + included(a).hash();
    var last = "/chains/11111/blocks/" + included(a).hash();
    finalizeLast();
    eventually(() -> assertThat(get(last)).contains("\"finality\":\"FINALIZED\""));

    var clock = store.network.clock();
    var archive = store.bean(BlockArchive.class);
    var forEver =
        new Binder(new MapConfigurationPropertySource(Map.of("block-store.retention", "0")))
            .bind("block-store", BlockStoreProperties.class)
            .get()
            .retention();
    assertThat(archive.prune(forEver, clock.instant().plus(Duration.ofDays(365)))).isZero();
    archive.prune(RETENTION, clock.instant().plus(RETENTION).minusSeconds(1));
    assertThat(bytes(old).statusCode()).isEqualTo(200);

    clock.advance(RETENTION.plusSeconds(1));
    eventually(() -> assertThat(bytes(old).statusCode()).isEqualTo(404));
    assertThat(bytes(last).statusCode()).isEqualTo(200);

    // The copy of the slot topic counts from its newest record, and a tick prunes it.
    publisher.open();
    eventually(() -> {
      clock.advance(Duration.ofSeconds(30));
      assertThat(get("/slot-log")).contains("oldest").doesNotContain("\"oldest\":0");
    });
  }

  @Test
  void goesBackToAcceptedWhenSettlementRollsBack() throws Exception {
    var last = publisher.superblock();
    var path = "/chains/11111/blocks/" + included(a).hash();
    publisher.rollBackTo(last);
    eventually(() -> assertThat(get(path)).contains("\"finality\":\"ACCEPTED\""));
  }

  @Test
  void describesItselfAndItsHealth() throws Exception {
    assertThat(raw("/v3/api-docs")).contains("/api/v1/chains/{chainId}/blocks/{block}");
    assertThat(raw("/actuator/health/readiness")).contains("\"status\":\"UP\"", "postgres");
    assertThat(raw("/actuator/health")).contains("verifyingClients", "NOT_CONFIGURED");
    assertThat(raw("/actuator/prometheus"))
        .contains("superblock_block_validation_seconds")
        .containsPattern("superblock_inbox_step_seconds_sum\\{inbox=\"blocks\"");
  }

  /** The copied records hold the legs of undecided xTs. */
  @Test
  void givesTheCopyOfTheSlotTopicOnlyToAnAdmin(@TempDir Path directory) throws Exception {
    var keys = new ArrayList<String>();
    for (var role : List.of("submit", "operate", "admin")) {
      var hash =
          MessageDigest.getInstance("SHA-256")
              .digest(role.repeat(8).getBytes(StandardCharsets.UTF_8));
      keys.add(role + " " + role + " sha256:" + HexFormat.of().formatHex(hash));
    }
    var file = Files.write(directory.resolve("keys"), keys).toString();
    try (var replica =
        TestStore.atWork(
            store
                .replica("b")
                .set("superblock.security.profile", "network")
                .set("superblock.security.keys-file", file)
                .start())) {
      var port = replica.getEnvironment().getProperty("local.server.port");
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + port + "/api/v1/slot-log/records?from=0"))
              .POST(HttpRequest.BodyPublishers.noBody());
      assertThat(HTTP.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(401);
      for (var role : List.of("submit", "operate")) {
        request.setHeader("Authorization", "Bearer " + role.repeat(8));
        assertThat(HTTP.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(403);
      }
      request.setHeader("Authorization", "Bearer " + "admin".repeat(8));
      eventually(() ->
          assertThat(HTTP.send(request.build(), BodyHandlers.ofString()).body())
              .contains("\"offset\":", "\"record\":\"0x"));
    }
  }

  /** An accepted block that a superblock settles. */
  private L2Block included(TestRollup rollup) {
    var block = rollup.moveOn("included");
    store.submit(block);
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
    publisher.settle(rollup);
    // News from L1 comes by another topic, and could overtake the superblock.
    var path = "/chains/" + rollup.chain() + "/blocks/" + block.hash();
    eventually(() -> assertThat(get(path)).contains("\"finality\":\"INCLUDED\""));
    return block;
  }

  private static String hashOf(L2Block block) {
    return "\"hash\":\"" + block.hash() + "\"";
  }

  private void finalizeLast() {
    var transaction = Vectors.hash("l1 transaction");
    store.network.send(
        TestStore.SUPERBLOCKS,
        Topic.SUPERBLOCK,
        new Finalized(
            publisher.superblock(),
            Vectors.hash(publisher.superblock()),
            publisher.slot(),
            transaction,
            TestPublisher.L1_BLOCK));
  }

  private List<String> events(String path, long after, int count) throws Exception {
    var request =
        request("/api/v1" + path)
            .header("Accept", "text/event-stream")
            .header("Last-Event-ID", String.valueOf(after))
            .build();
    var response = HTTP.send(request, BodyHandlers.ofLines());
    try (var lines = response.body()) {
      return lines
          .filter(line -> line.startsWith("event:"))
          .map(line -> line.substring("event:".length()))
          .limit(count)
          .toList();
    }
  }

  private HttpResponse<byte[]> bytes(String path) throws Exception {
    var request = request("/api/v1" + path).header("Accept", "application/octet-stream").build();
    return HTTP.send(request, BodyHandlers.ofByteArray());
  }

  private String get(String path) throws Exception {
    return raw("/api/v1" + path);
  }

  private String raw(String path) throws Exception {
    return HTTP.send(request(path).build(), BodyHandlers.ofString()).body();
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(store.service().base().resolve(path));
  }
}
