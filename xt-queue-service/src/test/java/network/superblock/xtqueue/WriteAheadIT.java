package network.superblock.xtqueue;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import network.superblock.protocol.XtId;
import network.superblock.service.failpoint.HeldPoint;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What is in Postgres when the queue gets no further. */
@Timeout(240)
@Tag("acceptance")
class WriteAheadIT {

  private final QueueScene scene = QueueScene.shared();

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void anXtIsDurableBeforeItsUserHasAResponse() throws Exception {
    var xt = new Wallet(81).xt(A, B);
    CompletableFuture<XtId> response;
    try (var held = HeldPoint.at("xt-queue.admitted")) {
      response = CompletableFuture.supplyAsync(() -> assertQueued(scene.client, xt));
      assertThat(held.isReachedWithin(TIMEOUT)).isTrue();

      assertThat(text("SELECT status FROM xt WHERE id = %s", xt.id())).isEqualTo("QUEUED");
      assertThat(response).isNotDone();
    }
    assertThat(response).succeedsWithin(TIMEOUT);
  }

  @Test
  void anOfferIsMarkedBeforeItIsWritten() throws Exception {
    XtId xt;
    try (var held = HeldPoint.at("xt-queue.offer-marked")) {
      xt = scene.submitted(82);
      assertThat(held.isReachedWithin(TIMEOUT)).isTrue();

      assertThat(text("SELECT offered_slot::text FROM xt WHERE id = %s", xt))
          .isEqualTo(scene.publisher.slot().toString());
      scene.publisher.poll();
      assertThat(scene.publisher.offered()).doesNotContain(xt);
    }
    scene.awaitOffer(xt);
  }

  private String text(String query, XtId xt) throws SQLException {
    var database = scene.database;
    var named = query.formatted("decode('" + xt.hash().bytes().toHex() + "', 'hex')");
    try (var connection =
            DriverManager.getConnection(database.jdbcUrl(), database.user(), database.password());
        var statement = connection.createStatement()) {
      statement.execute("SET search_path TO xt_queue_service");
      var rows = statement.executeQuery(named);
      return rows.next() ? String.valueOf(rows.getString(1)) : "no row";
    }
  }
}
