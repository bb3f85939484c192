package network.superblock.devnet.crash;

import static java.util.Objects.requireNonNull;
import static network.superblock.devnet.crash.CrashNetwork.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.superblock.devnet.Endpoints;
import network.superblock.devnet.rest.RestClient;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A service ends as by SIGKILL at one of its write-ahead borders while an xT is under way, and
 * starts again. The xT ends, is all or nothing, and no record contradicts another.
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ServiceCrashTest {

  private static final String SEQUENCER = "sequencer-" + A;

  private final CrashNetwork network;

  ServiceCrashTest(CrashNetwork network) {
    this.network = network;
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  @Test
  @EachRow
  void sequencerBeforeItsVote() {
    survives(SEQUENCER, "sequencer.sending.Vote", sequencer());
  }

  /** Its candidate block may be in the next block or not: that is decided while it is away. */
  @Test
  void sequencerAfterItsVote() {
    survives(SEQUENCER, "sequencer.sent.Vote", sequencer());
  }

  @Test
  @EachRow
  void sequencerAfterDecided() {
    survives(SEQUENCER, "sequencer.read.Decided", sequencer());
  }

  @Test
  @EachRow
  void sequencerWhileItsBlockIsBuilt() {
    survives(SEQUENCER, "sequencer.xt-block-ordered", sequencer());
  }

  /** The execution client has adopted the block that holds the xT. */
  @Test
  @EachRow
  void sequencerBeforeItSendsItsBlock() {
    survives(SEQUENCER, "sequencer.xt-block-adopted", sequencer());
  }

  /** Its partner goes on with its blocks, and the xT settles when the rollup is back. */
  @Test
  @EachRow
  void sequencerStaysAwayForThreeSlotsWithAnOutstandingXt() {
    var xt = network.signPingPong();
    network.arm(SEQUENCER, "sequencer.xt-block-adopted", "pause");
    network.submit(xt);
    network.awaitReached(SEQUENCER, "sequencer.xt-block-adopted");
    network.kill(SEQUENCER);
    try {
      var partner = BlockCount.of(requireNonNull(at().sequencers().get(CrashNetwork.B)));
      await()
          .atMost(CrashNetwork.LIMIT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> partner.since().all() > 3 * CrashNetwork.SLOT.toSeconds());
      assertThat(network.isCommitted(xt.id())).isTrue();
      assertThat(network.hasBeen(xt.id(), "SETTLED")).as("settled without a leg").isFalse();
    } finally {
      network.devnet().restart(SEQUENCER);
    }

    assertThat(network.endsFinalized(xt.id())).isTrue();
    Audit.of(network).requireAtomic(xt);
  }

  @Test
  @EachRow
  void queueAfterStoringAnXtBeforeItsAnswer() {
    survives("xt-queue-service", "xt-queue.admitted", at().xtQueueService());
  }

  @Test
  void queueAfterMarkingAnOfferBeforeWritingIt() {
    survives("xt-queue-service", "xt-queue.offer-marked", at().xtQueueService());
  }

  @Test
  @EachRow
  void blockStoreAfterRecordingAVerdictBeforeTellingIt() {
    survives("block-store-service", "block-store.verdict-recorded", at().blockStoreService());
  }

  @Test
  @EachRow
  void superblockServiceAfterStoringATransactionBeforeSendingIt() {
    survives("superblock-service", "superblock.publication-stored", at().superblockService());
  }

  @Test
  void superblockServiceAfterSendingATransactionBeforeRecordingIt() {
    survives("superblock-service", "superblock.publication-sent", at().superblockService());
  }

  private void survives(String label, String point, URI service) {
    // An anvil does not keep what waits for a block when its sequencer ends.
    var payment =
        label.equals(SEQUENCER) && !CrashNetwork.ON_GETH
            ? Optional.<Payment>empty()
            : Optional.of(Payment.send(network));
    var xt = network.signPingPong();
    network.arm(label, point, "halt");
    network.submit(xt);
    network.awaitReached(label, point);
    network.awaitReady(service);
    settles(xt);
    payment.ifPresent(Payment::arrives);
  }

  private void settles(XtRequest xt) {
    if (!network.endsFinalized(xt.id())) {
      network.commitAnXt();
    }
    Audit.of(network).requireAtomic(xt);
    for (var chain : xt.chains()) {
      assertThat(lastVerdictRestsOn(chain))
          .isEqualTo(CrashNetwork.ON_GETH ? "VERIFYING_CLIENT" : "EVIDENCE");
    }
  }

  private String lastVerdictRestsOn(ChainId chain) {
    try (var store = new RestClient(at().blockStoreService())) {
      return store
          .get("/api/v1/chains/" + chain + "/blocks/latest")
          .required()
          .required("checkedBy")
          .asString();
    }
  }

  private URI sequencer() {
    return requireNonNull(at().sequencers().get(A));
  }

  private Endpoints at() {
    return network.devnet().endpoints();
  }
}
