package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** Asking what would become of an xT, which the queue answers with the sequencers' help. */
@Timeout(240)
@WholeNetwork
class SimulationTest {

  private static final DevKey USER = Accounts.user(15);

  private final TestDevnet network;

  SimulationTest(TestDevnet network) {
    this.network = network;
  }

  @Test
  void aTrueCycleWouldCommitAndNothingOfItIsKept() {
    var xt = network.sign(Demo.PINGPONG, USER);
    var report = simulated(xt);
    assertThat(report.get("wouldCommit").asBoolean()).as("%s", report).isTrue();
    assertThat(report.get("xtId").asString()).isEqualTo(xt.id().toString());
    assertThat(report.get("votes").valueStream())
        .extracting(vote -> new ChainId(vote.get("chainId").asLong()))
        .containsExactly(A, B);

    assertThat(network.queue().get(xt.id()).status()).isEqualTo(404);
    for (var rollup : network.bothRollups()) {
      assertThat(rollup.nextNonce(USER)).isEqualTo(rollup.minedNonce(USER));
    }
  }

  @Test
  void aBridgeWithoutFundsWouldNotAndTheAnswerSaysWhy() {
    var report = simulated(network.sign(Demo.BRIDGE_NO_FUNDS, USER));
    assertThat(report.get("wouldCommit").asBoolean()).as("%s", report).isFalse();
    var reason = report.get("reason");
    assertThat(reason.get("kind").asString()).as("%s", reason).isEqualTo("VOTED_DOWN");
    assertThat(reason.get("cause").asString()).as("%s", reason).isEqualTo("EXECUTION_FAILED");
    assertThat(reason.get("detail").asString()).contains("ERC20InsufficientBalance");
  }

  /** Returns the report of a simulation, which must not be refused. */
  private JsonNode simulated(XtRequest xt) {
    return network.queue().simulate(xt).required();
  }
}
