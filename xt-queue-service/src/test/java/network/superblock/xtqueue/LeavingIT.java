package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.CANCELLING;
import static network.superblock.protocol.queue.StatusName.EXPIRED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.QueueAssertions.timeline;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import network.superblock.client.SuperblockClient;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.message.vote.VoteRefusal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How an xT leaves the queue without having run: its time is over, or its user wants it back. */
@Timeout(240)
@Tag("acceptance")
class LeavingIT {

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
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
    scene.awaitStatus(xt.id(), EXPIRED);
  }

  @Test
  void anOfferedOneExpiresOnlyWhenTheSlotHasNotStartedIt() {
    var xt = new Wallet(7).xt(Duration.ofSeconds(5), A, B);
    var notOffered = new Wallet(607).xt(Duration.ofSeconds(5), A, C);
    scene.submit(notOffered);
    scene.submit(xt);
    scene.awaitOffer(xt.id());
    scene.network.clock().advance(Duration.ofSeconds(6));
    scene.awaitStatus(notOffered.id(), EXPIRED);
    assertThat(client.xts().get(xt.id()).status()).isEqualTo(QUEUED);
    publisher.nextSlot();
    scene.awaitStatus(xt.id(), EXPIRED);
    publisher.take(xt.id());
    assertThat(publisher.startsOf(xt.id())).isZero();
  }

  @Test
  void oneThatReachesItsDeadlineDuringTheVoteExpires() {
    var xt = scene.submitted(608);
    publisher.awaitStart(xt);

    publisher.votesAgainst(xt, A, VoteRefusal.Cause.DEADLINE_PASSED);

    scene.awaitStatus(xt, EXPIRED);
  }

  @Test
  void oneThatComesBackTooLateExpiresForGood() {
    var xt = new Wallet(8).xt(Duration.ofSeconds(2), A, B);
    scene.submit(xt);
    publisher.awaitStart(xt.id());
    publisher.timeOut();
    scene.awaitStatus(xt.id(), EXPIRED);

    assertThat(QueueAssertions.assertKnown(client, xt).status()).isEqualTo(EXPIRED);
    assertThat(timeline(client, xt.id())).isEqualTo("QUEUED STARTED EXPIRED");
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
    scene.awaitStatus(xt.id(), EXPIRED);

    forgetAnXtAndSetTheClockBack(86);
  }

  @Test
  void offersXtsAlsoAfterTheClockWasSetBack() {
    var clock = scene.network.clock();
    var now = clock.instant();
    // A declined bundle makes the scheduler wait for the next block, which then lies far ahead.
    try {
      clock.set(now.plus(Duration.ofDays(1)));
      var xt = scene.submitted(88);
      publisher.awaitStart(xt);
      publisher.votesAgainst(xt, A, VoteRefusal.Cause.RECOVERING);
      scene.awaitStatus(xt, QUEUED);
    } finally {
      clock.set(now);
    }
    scene.clear();

    scene.awaitOffer(scene.submitted(89));
  }

  private void forgetAnXtAndSetTheClockBack(int wallet) {
    var xt = new Wallet(wallet).xt(A, C);
    scene.submit(xt);
    scene.cancel(xt.id());
    // The leader has then read the clock, so it knows if an earlier test has set it back.
    scene.nextSlot();
    scene.nextSlot();

    var clock = scene.network.clock();
    var now = clock.instant();
    try {
      clock.set(now.plus(Duration.ofDays(7)).plusSeconds(1));
      await().atMost(TIMEOUT).until(() -> ifFound(() -> client.xts().get(xt.id())).isEmpty());
    } finally {
      clock.set(now);
    }
  }

  @Test
  void cancelsWhatWaits() {
    var xt = new Wallet(9).xt(A, C);
    scene.submit(xt);
    assertThat(client.xts().cancelAsOperator(xt.id()).status()).isEqualTo(CANCELLED);
    assertThat(client.xts().cancelAsOperator(xt.id()).status()).isEqualTo(CANCELLED);
    assertThat(scene.service.raw().send("DELETE", "/api/v1/xts/" + xt.id()).status())
        .isEqualTo(200);
    assertThat(client.xts().get(xt.id()).hasEnded()).isTrue();
  }

  @Test
  void cancelsWhatWasOfferedWhenTheSlotDidNotStartIt() {
    var xt = scene.submitted(10);
    scene.awaitOffer(xt);
    assertThat(client.xts().cancelAsOperator(xt).status()).isEqualTo(CANCELLING);
    var cancellation = new XtCancellation(publisher.slot(), xt);
    await().atMost(TIMEOUT).until(() -> publisher.poll().contains(cancellation));
    publisher.nextSlot();
    scene.awaitStatus(xt, CANCELLED);
  }

  @Test
  void aStartThatWasFasterThanTheCancellationCounts() {
    var xt = scene.submitted(11);
    scene.awaitOffer(xt);
    assertThat(client.xts().cancelAsOperator(xt).status()).isEqualTo(CANCELLING);
    publisher.take(xt);
    scene.awaitStatus(xt, STARTED);
    assertThat(scene.service.raw().send("DELETE", "/api/v1/xts/" + xt).status()).isEqualTo(202);
    publisher.votesFor(xt);
    publisher.makeBlocks();
    scene.awaitStatus(xt, INCLUDED);
    assertRefused(() -> client.xts().cancelAsOperator(xt), 409, "not-queued");
  }
}
