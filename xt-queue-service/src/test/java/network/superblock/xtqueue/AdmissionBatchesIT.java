package network.superblock.xtqueue;

import static java.util.stream.Collectors.toList;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.Account;
import network.superblock.protocol.queue.AccountStates;
import network.superblock.testkit.ProblemAssertions;
import network.superblock.xtqueue.domain.mempool.NonceUse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Submissions that arrive together share their calls to sequencers, and their SQL statements. */
@Timeout(240)
@Tag("acceptance")
class AdmissionBatchesIT {

  private static final int SUBMISSIONS = 32;
  private static final AccountStates.State WITHOUT_ETHER = new AccountStates.State(0, Wei.ZERO);

  private final QueueScene scene = QueueScene.shared();
  @AutoClose private final ScriptedSequencer sequencer = new ScriptedSequencer();

  AdmissionBatchesIT() {
    scene.registry.sequencers.put(A, sequencer.endpoint());
  }

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void lookupsThatArriveDuringACallShareTheNextOne() {
    var calls = new AtomicInteger();
    var haveArrived = new CompletableFuture<Boolean>();
    sequencer.reports(_ -> {
      calls.incrementAndGet();
      haveArrived.join();
      return ScriptedSequencer.error(-32000, "no state");
    });

    var lookups =
        IntStream.range(0, SUBMISSIONS)
            .mapToObj(wallet -> new Account(A, new Wallet(wallet).address()))
            .map(account -> new NonceUse(account, 0, Wei.ZERO, Wei.ZERO, Wei.ZERO))
            .map(use -> scene.accounts.read(List.of(use)).toFuture())
            .toList();
    haveArrived.complete(true);
    lookups.forEach(CompletableFuture::join);

    assertThat(calls).hasValueBetween(1, 2);
  }

  /** The xTs are refused for their funds, so that the leader has no work with them. */
  @Test
  void submissionsThatArriveDuringATransactionShareTheNextOne() throws SQLException {
    sequencer.reports(A, Wei.ZERO, _ -> WITHOUT_ETHER);
    var start = statements();
    submit(0).join();
    var alone = statements() - start;
    var readsBefore = accountReads();

    List<CompletableFuture<?>> submissions;
    var database = scene.database;
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      statement.execute("LOCK TABLE xt_queue_service.xt");
      submissions = IntStream.rangeClosed(1, SUBMISSIONS).mapToObj(this::submit).collect(toList());
      await().atMost(TIMEOUT).until(() -> accountReads() - readsBefore >= 2 * SUBMISSIONS);
    }
    submissions.forEach(CompletableFuture::join);

    assertThat(statements() - start - alone).isBetween(alone, SUBMISSIONS / 4 * alone);
  }

  private CompletableFuture<?> submit(int wallet) {
    var xt = new Wallet(7_000 + wallet).xt(A, B);
    return CompletableFuture.runAsync(
        () ->
            ProblemAssertions.assertRefused(
                () -> scene.client.submit(xt), 422, "insufficient-funds"),
        Thread::startVirtualThread);
  }

  private long accountReads() {
    return sumOf("superblock_queue_account_reads_total");
  }

  private long statements() {
    return sumOf("spring_data_repository_invocations_seconds_count");
  }

  private long sumOf(String metric) {
    return scene
        .service
        .prometheus()
        .lines()
        .filter(line -> line.startsWith(metric + "{"))
        .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
