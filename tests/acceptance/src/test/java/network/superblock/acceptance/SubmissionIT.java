package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.eventsOf;
import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.CANCELLING;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtSubmission;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The ways in, and the way out before it is too late. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class SubmissionIT {

  private final TestDevnet network;

  SubmissionIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anXtSentToASequencerIsForwardedAndFinalAndNeverQueuedTwice() {
    var xt = network.sign(Demo.PINGPONG, network.newUser());
    JsonNode body = ApiJson.MAPPER.valueToTree(XtSubmission.of(xt));
    var sent = network.rollup(A).sequencer().call("eth_sendXTransaction", body);
    assertThat(sent.asString()).isEqualTo(xt.id().toString());
    network.waitFor(xt.id(), QUEUED);
    assertIsKnown(xt);

    network.finalized(xt.id());
    assertIsKnown(xt);
    assertRefused(() -> network.queue().xts().cancelAsOperator(xt.id()), 409, "not-queued");
    assertThat(eventsOf(network.report(xt.id()))).containsOnlyOnce("QUEUED");
  }

  @Test
  void aQueuedXtCanBeCancelled() {
    var cancelled = behindANonceGap();
    network.submit(cancelled);

    assertThat(network.queue().xts().cancelAsOperator(cancelled.id()).status())
        .isIn(CANCELLING, CANCELLED);

    var report = network.waitFor(cancelled.id(), CANCELLED);
    assertThat(eventsOf(report)).doesNotContain("STARTED");
    assertThat(network.queue().xts().cancelAsOperator(cancelled.id()).status())
        .isEqualTo(CANCELLED);
    for (var leg : cancelled.transactions()) {
      for (var transaction : leg.transactions()) {
        assertThat(network.rollup(leg.chain()).receipt(transaction)).isEmpty();
      }
    }
  }

  /** The queue holds this xT back, because it waits for a nonce that nobody uses. */
  private XtRequest behindANonceGap() {
    var user = network.newUser();
    var xt = network.demos().newXt();
    for (var rollup : network.bothRollups()) {
      var nonce = rollup.nextNonce(user) + 1;
      var toItself = Optional.of(user.address());
      xt.add(
          rollup.chain(),
          user.signingKey(),
          DevKey.unsigned(nonce, toItself, Bytes.EMPTY, 100_000));
    }
    return xt.sign();
  }

  private void assertIsKnown(XtRequest xt) {
    var response = network.queue().xts().submit(XtSubmission.of(xt));
    assertThat(response.getStatusCode().value()).isEqualTo(200);
    assertThat(requireNonNull(response.getBody()).xtId()).isEqualTo(xt.id());
  }
}
