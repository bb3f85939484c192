package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Asking what would become of an xT, which the queue determines with the sequencers' help. */
@Timeout(240)
@WholeNetwork
class SimulationIT {

  private static final DevKey USER = Accounts.user(15);

  private final TestDevnet network;

  SimulationIT(TestDevnet network) {
    this.network = network;
  }

  @Test
  void aTrueCycleWouldCommitAndNothingOfItIsKept() {
    var xt = network.sign(Demo.PINGPONG, USER);
    var report = simulated(xt);
    assertThat(report.wouldCommit()).as("%s", report).isTrue();
    assertThat(report.xtId()).isEqualTo(xt.id());
    assertThat(report.votes())
        .extracting(SimulationReport.VoteReport::chainId)
        .containsExactly(A, B);

    assertRefused(() -> network.report(xt.id()), 404, "not-found");
    for (var rollup : network.bothRollups()) {
      assertThat(rollup.nextNonce(USER)).isEqualTo(rollup.minedNonce(USER));
    }
  }

  @Test
  void aBridgeWithoutFundsWouldNotAndTheResponseSaysWhy() {
    var report = simulated(network.sign(Demo.BRIDGE_NO_FUNDS, USER));
    assertThat(report.wouldCommit()).as("%s", report).isFalse();
    var reason = requireNonNull(report.reason());
    assertThat(reason.kind()).as("%s", reason).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(reason.cause()).as("%s", reason).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(reason.detail()).contains("ERC20InsufficientBalance");
  }

  @Test
  void callTracesAreOffByDefault() {
    var xt = network.submit(network.sign(Demo.BRIDGE_NO_FUNDS, Accounts.user(14)));
    network.waitFor(xt, StatusName.ABORTED);
    var call = UnsignedXt.UnsignedCall.of(USER.address(), USER.address(), Bytes.EMPTY);

    assertRefused(() -> network.console().xts().trace(xt), 403, "tracing-disabled");
    assertRefused(
        () -> network.console().xts().trace(UnsignedXt.of(A, call)), 403, "tracing-disabled");
  }

  /** Returns the report of a simulation, which must not be refused. */
  private SimulationReport simulated(XtRequest xt) {
    return network.queue().xts().simulate(XtSubmission.of(xt));
  }
}
