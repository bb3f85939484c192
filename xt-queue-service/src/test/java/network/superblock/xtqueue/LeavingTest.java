package network.superblock.xtqueue;

import static network.superblock.testkit.TestNetwork.PATIENCE;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import network.superblock.protocol.message.XtWithdrawal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How an xT leaves the queue without having run: its time is over, or its user wants it back. */
@Timeout(240)
class LeavingTest {

  private final QueueScene scene = QueueScene.shared();
  private final QueueClient client = scene.client;
  private final TestPublisher publisher = scene.publisher;

  @AfterEach
  void clear() {
    scene.clear();
  }

  @Test
  void whatIsNotOfferedExpiresByItself() {
    var xt = new Wallet(6).xt(Duration.ofSeconds(5), A, C);
    scene.submit(xt);
    // The clock moves only once, so the leader must know by then that xTs wait. An offer shows it.
    scene.awaitOffer(scene.submitted(606));
    scene.network.clock().advance(Duration.ofSeconds(5));
    scene.awaitStatus(xt.id(), "EXPIRED");
  }

  @Test
  void anOfferedOneExpiresOnlyWhenTheSlotHasNotStartedIt() {
    var xt = new Wallet(7).xt(Duration.ofSeconds(5), A, B);
    var notOffered = new Wallet(607).xt(Duration.ofSeconds(5), A, C);
    scene.submit(notOffered);
    scene.submit(xt);
    scene.awaitOffer(xt.id());
    scene.network.clock().advance(Duration.ofSeconds(6));
    scene.awaitStatus(notOffered.id(), "EXPIRED");
    assertThat(client.status(xt.id())).isEqualTo("QUEUED");
    publisher.nextSlot();
    scene.awaitStatus(xt.id(), "EXPIRED");
    publisher.take(xt.id());
    assertThat(publisher.startsOf(xt.id())).isZero();
  }

  @Test
  void oneThatComesBackTooLateExpiresForGood() {
    var xt = new Wallet(8).xt(Duration.ofSeconds(2), A, B);
    scene.submit(xt);
    publisher.awaitStart(xt.id());
    publisher.timeOut();
    scene.awaitStatus(xt.id(), "EXPIRED");

    assertThat(client.submit(xt).type()).isEqualTo("bad-deadline");
    assertThat(client.timeline(xt.id())).isEqualTo("QUEUED STARTED EXPIRED");
  }

  /** Long after any rollback could take it back. */
  @Test
  void whatHasEndedIsForgottenInTime() {
    forgetAnXtAndSetTheClockBack(83);
  }

  @Test
  void expiresAndForgetsAlsoAfterTheClockWasSetBack() {
    forgetAnXtAndSetTheClockBack(84);

    var xt = new Wallet(85).xt(Duration.ofSeconds(5), A, C);
    scene.submit(xt);
    scene.awaitOffer(scene.submitted(608));
    scene.network.clock().advance(Duration.ofSeconds(5));
    scene.awaitStatus(xt.id(), "EXPIRED");

    forgetAnXtAndSetTheClockBack(86);
  }

  private void forgetAnXtAndSetTheClockBack(int wallet) {
    var xt = new Wallet(wallet).xt(A, C);
    scene.submit(xt);
    scene.withdraw(xt.id());
    // The leader has then read the clock, so it knows if an earlier test has set it back.
    scene.nextSlot();
    scene.nextSlot();

    var clock = scene.network.clock();
    var now = clock.instant();
    try {
      clock.set(now.plus(Duration.ofDays(7)).plusSeconds(1));
      await().atMost(PATIENCE).until(() -> client.get("/api/v1/xts/" + xt.id()).status() == 404);
    } finally {
      clock.set(now);
    }
  }

  @Test
  void withdrawsWhatWaits() {
    var xt = new Wallet(9).xt(A, C);
    scene.submit(xt);
    assertThat(client.delete(xt.id()).body().get("status").asString()).isEqualTo("WITHDRAWN");
    assertThat(client.delete(xt.id()).body().get("status").asString()).isEqualTo("WITHDRAWN");
    assertThat(client.xt(xt.id()).get("final").asBoolean()).isTrue();
  }

  @Test
  void withdrawsWhatWasOfferedWhenTheSlotDidNotStartIt() {
    var xt = scene.submitted(10);
    scene.awaitOffer(xt);
    assertThat(client.delete(xt).body().get("status").asString()).isEqualTo("WITHDRAWING");
    var withdrawal = new XtWithdrawal(publisher.slot(), xt);
    await().atMost(PATIENCE).until(() -> publisher.poll().contains(withdrawal));
    publisher.nextSlot();
    scene.awaitStatus(xt, "WITHDRAWN");
  }

  @Test
  void aStartThatWasFasterThanTheWithdrawalCounts() {
    var xt = scene.submitted(11);
    scene.awaitOffer(xt);
    assertThat(client.delete(xt).body().get("status").asString()).isEqualTo("WITHDRAWING");
    publisher.take(xt);
    scene.awaitStatus(xt, "STARTED");
    assertThat(client.delete(xt).status()).isEqualTo(202);
    publisher.votesFor(xt);
    publisher.makeBlocks();
    scene.awaitStatus(xt, "INCLUDED");
    var tooLate = client.delete(xt);
    assertThat(tooLate.status()).isEqualTo(409);
    assertThat(tooLate.type()).isEqualTo("not-queued");
  }
}
