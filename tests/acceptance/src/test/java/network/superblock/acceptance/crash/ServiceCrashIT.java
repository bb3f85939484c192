package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.GreedyUser;
import network.superblock.acceptance.TestDevnet;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A service ends as by SIGKILL at one of its write-ahead borders while an xT is under way, and
 * starts again. The xT becomes final, no record contradicts another, and no other rollup has a late
 * block.
 */
@WholeNetwork
@Tag("nightly")
@Timeout(value = 300, unit = TimeUnit.SECONDS)
class ServiceCrashIT {

  private static final String SEQUENCER = "sequencer-" + A;

  private final ProcessDevnet network;

  ServiceCrashIT(ProcessDevnet network) {
    this.network = network;
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  @Test
  void sequencerBeforeItsVote() {
    survives(SEQUENCER, "sequencer.sending.Vote");
  }

  /** Its candidate block may be in the next block or not: that is decided while it is away. */
  @Test
  void sequencerAfterItsVote() {
    survives(SEQUENCER, "sequencer.sent.Vote");
  }

  @Test
  void sequencerAfterDecided() {
    survives(SEQUENCER, "sequencer.read.Decided");
  }

  @Test
  void sequencerWhileItsBlockIsBuilt() {
    survives(SEQUENCER, "sequencer.xt-block-requested");
  }

  /** The execution client has adopted the block that holds the xT. */
  @Test
  void sequencerBeforeItSendsItsBlock() {
    survives(SEQUENCER, "sequencer.xt-block-adopted");
  }

  /** Its partner goes on with its blocks, and the xT settles when the rollup is back. */
  @Test
  void sequencerStaysAwayForThreeSlotsWithAnOutstandingXt() {
    var partner = network.countBlocks(B).getFirst();
    network.arm(SEQUENCER, "sequencer.xt-block-adopted", "pause");
    var xt = network.submitPingPong();
    network.awaitReached(SEQUENCER, "sequencer.xt-block-adopted");
    network.kill(SEQUENCER);
    try {
      TestDevnet.sleep(TestDevnet.SLOT.multipliedBy(3));
      assertThat(network.hasBeen(xt.id(), "COMMITTED")).isTrue();
      assertThat(network.hasBeen(xt.id(), "SETTLED")).as("settled without a leg").isFalse();
    } finally {
      network.devnet().restart(SEQUENCER);
    }

    network.finalized(xt.id());
    partner.assertOnTime();
    Audit.of(network).requireAtomic(xt);
  }

  @Test
  void queueAfterStoringAnXtBeforeItsResponse() {
    survives("xt-queue-service", "xt-queue.admitted");
  }

  @Test
  void queueAfterMarkingAnOfferBeforeWritingIt() {
    survives("xt-queue-service", "xt-queue.offer-marked");
  }

  @Test
  void blockStoreAfterRecordingAVerdictBeforeTellingIt() {
    survives("block-store-service", "block-store.verdict-recorded");
  }

  @Test
  void superblockServiceAfterStoringATransactionBeforeSendingIt() {
    survives("superblock-service", "superblock.publication-stored");
  }

  @Test
  void superblockServiceAfterSendingATransactionBeforeRecordingIt() {
    survives("superblock-service", "superblock.publication-sent");
  }

  private void survives(String label, String point) {
    var blocks = label.equals(SEQUENCER) ? network.countBlocks(B) : network.countBlocks(A, B);
    // An anvil does not keep what waits for a block when its sequencer ends.
    var payment =
        label.equals(SEQUENCER) && !ProcessDevnet.ON_GETH
            ? Optional.<Payment>empty()
            : Optional.of(Payment.send(network));
    var xt =
        label.equals(SEQUENCER)
            ? GreedyUser.signForOneBlock(network, network.nextUser())
            : network.signPingPong();
    network.arm(label, point, "halt");
    network.submitWhenTheQueueIsBack(xt);
    network.awaitReached(label, point);
    network.awaitReady(label);
    settles(xt);
    payment.ifPresent(Payment::arrives);
    blocks.forEach(BlockCount::assertOnTime);
  }

  private void settles(XtRequest xt) {
    network.finalized(xt.id());
    Audit.of(network).requireAtomic(xt);
    for (var chain : xt.chains()) {
      assertThat(network.lastStoredBlock(chain).checkedBy())
          .isEqualTo(ProcessDevnet.ON_GETH ? CheckedBy.VERIFYING_CLIENT : CheckedBy.EVIDENCE);
    }
  }
}
