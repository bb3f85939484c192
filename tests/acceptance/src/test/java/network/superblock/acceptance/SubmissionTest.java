package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.rest.RestClient.Answer;
import network.superblock.devnet.rest.XtApi;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The ways in, and the way out before it is too late. */
@Timeout(240)
@WholeNetwork
class SubmissionTest {

  private static final DevKey SENDER = Accounts.user(12);
  private static final DevKey UNDECIDED = Accounts.user(13);

  private final TestDevnet network;

  SubmissionTest(TestDevnet network) {
    this.network = network;
  }

  @Test
  void anXtSentToASequencerIsForwardedAndFinalAndNeverQueuedTwice() {
    var xt = network.sign(Demo.PINGPONG, SENDER);
    var sent = network.rollup(A).sequencer().call("eth_sendXTransaction", XtApi.body(xt));
    assertThat(sent.asString()).isEqualTo(xt.id().toString());
    network.queue().reached(xt.id(), "QUEUED");
    assertIsKnown(network.queue().post(xt), xt);

    var report = network.queue().end(xt.id());
    assertThat(report.get("status").asString()).as("%s", report).isEqualTo("FINALIZED");
    assertIsKnown(network.queue().post(xt), xt);
    assertThat(network.queue().withdraw(xt.id()).status()).as("too late").isEqualTo(409);
    assertThat(Queue.namesOf(network.queue().report(xt.id()))).containsOnlyOnce("QUEUED");
  }

  @Test
  void aQueuedXtCanBeWithdrawn() {
    var withdrawn = behindANonceGap();
    network.queue().submit(withdrawn);

    assertThat(network.queue().withdraw(withdrawn.id()).status()).isEqualTo(200);

    var report = network.queue().end(withdrawn.id());
    assertThat(report.get("status").asString()).isEqualTo("WITHDRAWN");
    assertThat(Queue.namesOf(report)).doesNotContain("STARTED");
    assertThat(network.queue().withdraw(withdrawn.id()).status()).isEqualTo(200);
    for (var leg : withdrawn.transactions()) {
      for (var transaction : leg.transactions()) {
        assertThat(network.rollup(leg.chain()).receipt(transaction)).isEmpty();
      }
    }
  }

  /** The queue holds this xT back, because it waits for a nonce that nobody uses. */
  private XtRequest behindANonceGap() {
    var xt = network.demos().newXt();
    for (var rollup : network.bothRollups()) {
      var nonce = rollup.nextNonce(UNDECIDED) + 1;
      var toItself = Optional.of(UNDECIDED.address());
      xt.add(
          rollup.chain(),
          UNDECIDED.signingKey(),
          DevKey.unsigned(nonce, toItself, Bytes.EMPTY, 100_000));
    }
    return xt.sign();
  }

  private static void assertIsKnown(Answer answer, XtRequest xt) {
    assertThat(answer.status()).isEqualTo(200);
    assertThat(answer.body().get("xtId").asString()).isEqualTo(xt.id().toString());
  }
}
