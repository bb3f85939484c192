package network.superblock.xtqueue.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.Page;
import network.superblock.api.xt.XtReport;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.service.http.PageRequest;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** Counts the rows that the queue reads from a store with many xTs, which release 0.2.0 wrote. */
@Timeout(240)
@Tag("acceptance")
class OldQueueIT {

  private static final int XTS = 30_000;
  private static final int PAGE = 20;
  private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

  /** Signs every second xT. */
  private static final Address KEY = address(0);

  /** Is called by the xTs between rollups 1 and 2. */
  private static final Address BRIDGE = address(2);

  private static final long UNUSED_CHAIN = 5;

  /** Every third xT involves rollup 3 instead of 2. One xT in 50 is aborted, and one is broken. */
  private static final String FILL =
      """
      INSERT INTO xt (id, binding, request, chains, signers, owners, caller, rank, queued_at,
        expires_at, status, attempts, slot, sequence, superblock, gas_limits, stake, ended_at)
      SELECT id, id, '', ARRAY[1, CASE WHEN s %% 3 = 0 THEN 3 ELSE 2 END],
        ARRAY[decode(lpad(to_hex(s %% 2), 40, '0'), 'hex')], '{}', '', s, at, at,
        CASE WHEN s = 10 THEN 'BROKEN' WHEN s %% 50 = 1 THEN 'ABORTED' ELSE 'FINALIZED' END,
        1, s, 0, s, 0, 0, at
      FROM generate_series(1, %d) s, LATERAL (
        SELECT decode(lpad(to_hex(s), 64, '0'), 'hex') AS id, '%s'::timestamptz + s * interval '1s' AS at) x;
      INSERT INTO xt_chain SELECT unnest(chains), seq, '' FROM xt;
      INSERT INTO xt_signer SELECT signers[1], seq FROM xt;
      INSERT INTO xt_account SELECT seq, 2, decode('%040x', 'hex'), 'CALLED' FROM xt WHERE chains[2] = 2;
      INSERT INTO event (xt, at, name, status, slot, sequence) SELECT seq, queued_at, 'STARTED', 'STARTED', slot, 0 FROM xt;
      INSERT INTO inclusion SELECT s, 0, 1, s, decode(repeat('00', 32), 'hex') FROM generate_series(-1000, %1$d) s;
      INSERT INTO superblock SELECT id, seq, true, queued_at FROM xt;
      UPDATE queue SET slot = %1$d;
      ANALYZE
      """
          .formatted(XTS, NOW, 2);

  private static final TestRepositories DATABASE =
      new TestRepositories(SharedPostgres.databaseOf(OldQueueIT.class), "xt-queue-service");

  private final ReportRepository rows = repository(ReportRepository.class);
  private final XtReports reports = new XtReports(rows, repository(SearchRepository.class));

  record Filter(
      @Nullable Address signer,
      @Nullable Address account,
      @Nullable Long chain,
      @Nullable StatusName status) {

    boolean matches(int xt) {
      var actual =
          xt == 10 ? StatusName.BROKEN : xt % 50 == 1 ? StatusName.ABORTED : StatusName.FINALIZED;
      var other = xt % 3 == 0 ? 3 : 2;
      var signedBy = address(xt % 2);
      var isCalled = BRIDGE.equals(account) && other == 2 && actual.wasCommitted();
      return (signer == null || signer.equals(signedBy))
          && (account == null || account.equals(signedBy) || isCalled)
          && (chain == null || chain == 1 || chain == other)
          && (status == null || status == actual);
    }
  }

  @BeforeAll
  static void fill() {
    DATABASE.migrateTo("1");
    DATABASE.execute(FILL);
    DATABASE.migrateTo("latest");
  }

  @AfterAll
  static void close() {
    DATABASE.close();
  }

  static Stream<Filter> filters() {
    var filters = new ArrayList<Filter>();
    for (var chain : Arrays.asList(null, 3L, UNUSED_CHAIN)) {
      for (var status :
          Arrays.asList(null, StatusName.FINALIZED, StatusName.ABORTED, StatusName.BROKEN)) {
        filters.add(new Filter(null, null, chain, status));
        filters.add(new Filter(KEY, null, chain, status));
        filters.add(new Filter(null, KEY, chain, status));
        filters.add(new Filter(null, BRIDGE, chain, status));
      }
    }
    return filters.stream();
  }

  @ParameterizedTest
  @MethodSource("filters")
  void aSearchFindsEveryMatchAndNoPageReadsAllXts(Filter filter) {
    var expected =
        IntStream.iterate(XTS, xt -> xt > 0, xt -> xt - 1)
            .filter(filter::matches)
            .limit(2 * PAGE)
            .mapToObj(OldQueueIT::id)
            .toList();

    var read = DATABASE.rowsReadBy(page(filter, PAGE, null));

    var isUnused = filter.chain() != null && filter.chain() == UNUSED_CHAIN;
    assertThat(read).isLessThan(isUnused ? 50 : 8 * SearchRepository.MAX_STEPS);
    var found = new ArrayList<XtId>();
    String cursor = null;
    do {
      var page = requireNonNull(page(filter, PAGE, cursor).block());
      page.items().forEach(xt -> found.add(xt.xtId()));
      cursor = page.next();
    } while (cursor != null && found.size() < 2 * PAGE);
    assertThat(found.stream().limit(2 * PAGE)).containsExactlyElementsOf(expected);
  }

  @Test
  void aRangeOfTimeFindsExactlyItsXtsWithoutReadingTheOthers() {
    var page =
        reports.list(
            PageRequest.of(PAGE, null),
            null,
            null,
            KEY,
            null,
            null,
            null,
            NOW.plusSeconds(100),
            NOW.plusSeconds(106));

    assertThat(DATABASE.rowsReadBy(page)).isLessThan(200);
    assertThat(requireNonNull(page.block()).items())
        .map(XtReport::xtId)
        .containsExactly(id(104), id(102), id(100));
  }

  @Test
  void oneFilterFillsTheLargestPage() {
    var page = page(new Filter(null, null, null, StatusName.ABORTED), PageRequest.MAX_LIMIT, null);

    assertThat(requireNonNull(page.block()).items()).hasSize(PageRequest.MAX_LIMIT);
  }

  @Test
  void readsOfOneXtReadOnlyItsRows() {
    var xt = id(51);
    var byHash =
        reports.list(
            PageRequest.of(PAGE, null), null, null, null, null, xt.hash(), null, null, null);
    var bySlot =
        reports.list(
            PageRequest.of(PAGE, null), null, null, null, null, null, new Slot(51), null, null);
    for (var read :
        List.of(
            byHash,
            bySlot,
            reports.find(xt),
            rows.sinceAdmission(xt),
            rows.eventsOf(xt, 0, 256),
            rows.statuses(new JsonRows(List.of(xt))),
            rows.depth(),
            rows.countBroken())) {
      assertThat(DATABASE.rowsReadBy(read)).isLessThan(100);
    }
  }

  @Test
  void pruningReadsOnlyWhatItDeletes() {
    var queue = repository(QueueRepository.class);
    var end = NOW.plus(Duration.ofDays(1));

    assertThat(DATABASE.rowsReadBy(queue.pruneXts(end, end, 50))).isLessThan(2_000);
    assertThat(DATABASE.rowsReadBy(queue.pruneRest(NOW, NOW, 50))).isLessThan(500);
    assertThat(queue.pruneRest(NOW, NOW, 50).block()).isEqualTo(50);
  }

  @Test
  void aLegThatChangesAfterItsCopyWasDroppedIsCorrectedTogetherWithTheOther() {
    var results = repository(ResultRepository.class);
    var xt = new JsonRows(List.of(4));
    DATABASE.execute(
        "INSERT INTO leg_result SELECT 4, c, 4, 0, 1, 0, '{\"chainId\":' || c || ',\"n\": 1}' FROM generate_series(1, 2) c");
    results.dropCopies(xt).block();
    assertThat(texts("SELECT result FROM leg_result")).doesNotContain("");

    results.correct(xt, NOW).then(results.dropCopies(xt)).then(results.correct(xt, NOW)).block();
    assertThat(texts("SELECT result FROM leg_result")).containsExactly("", "");
    assertThat(texts("SELECT name FROM event WHERE xt = 4")).containsOnlyOnce("CORRECTED");

    DATABASE.execute("UPDATE leg_result SET result = '{\"chainId\":2,\"n\": 2}' WHERE chain = 2");
    results.correct(xt, NOW).block();
    assertThat(texts("SELECT results FROM event WHERE results IS NOT NULL"))
        .containsExactly("[{\"chainId\":1,\"n\": 1},{\"chainId\":2,\"n\": 2}]");
  }

  private Mono<Page<XtReport>> page(Filter filter, int limit, @Nullable String cursor) {
    var chain = filter.chain() == null ? null : new ChainId(filter.chain());
    return reports.list(
        PageRequest.of(limit, cursor),
        filter.status(),
        chain,
        filter.signer(),
        filter.account(),
        null,
        null,
        null,
        null);
  }

  private static List<String> texts(String query) {
    return DATABASE.client().sql(query).mapValue(String.class).all().toStream().toList();
  }

  private static <T> T repository(Class<T> type) {
    return DATABASE.of(type, new XtRowMappers().queueConversions());
  }

  private static XtId id(int number) {
    return new XtId(AbiWord.of(number));
  }

  private static Address address(int number) {
    return Address.fromHex("%040x".formatted(number));
  }
}
