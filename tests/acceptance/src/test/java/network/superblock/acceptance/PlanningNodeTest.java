package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.PreparedXt;
import network.superblock.client.ApiException;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** On geth the queue simulates on the verifying clients, which follow the accepted blocks. */
@WholeNetwork
@Tag(WholeNetwork.UNTIMED)
@Timeout(300)
class PlanningNodeTest {

  private static final DevKey OWNER = Accounts.user(3);

  private static TestDevnet network;
  private static TokenPair token;

  private static final class OnGeth extends TestDevnet {
    OnGeth(Path data) {
      super(options(data).client(RollupClient.GETH));
    }
  }

  @BeforeAll
  @Timeout(300)
  static void start(@TempDir Path data) {
    assumeTrue(Geth.isInstalled(), "geth is missing: CONTRIBUTING.md says how to build it");
    network = new OnGeth(data);
    token = new TokenPair(network, OWNER, 500);
  }

  @AfterAll
  static void stop() {
    if (network != null) {
      network.close();
    }
  }

  @Test
  void aQuoteSeesTheLastReceiptAndShowsWhatTheXtThenDoes() {
    var calls = token.transfer(OWNER.address(), 7);
    token.limitMinting(0);
    assertThat(network.queue().xts().prepare(calls).wouldCommit()).isFalse();
    token.limitMinting(500);

    var prepared = network.queue().xts().prepare(calls);
    var xt = network.submit(TestDevnet.signerOf(OWNER).sign(calls, prepared));
    network.waitFor(xt, StatusName.INCLUDED);

    var quoted = requireNonNull(prepared.legs()).stream().map(leg -> leg.results().getFirst());
    var ran = requireNonNull(network.report(xt).results()).stream().map(LegReport::transactions);
    assertThat(quoted.map(PreparedXt.PredictedResult::logs))
        .allMatch(logs -> logs.stream().anyMatch(log -> log.topics().size() == 3))
        .isEqualTo(ran.map(leg -> leg.getFirst().logs()).toList());
  }

  @Test
  void aNodeThatIsBehindGivesNoPredictionFromOldState() {
    var calls = token.transfer(OWNER.address(), 1);
    network.devnet().stop("block-store-service");
    try {
      // The rollup makes this block, and its verifying client does not get it.
      token.limitMinting(499);

      var problem =
          assertRefused(
              () -> network.queue().xts().prepare(calls), 503, "planning-node-unavailable");

      assertThat(problem.detail()).contains("does not have block");
    } finally {
      network.devnet().restart("block-store-service");
    }
    Await.within(TestDevnet.LIMIT)
        .ignoreException(ApiException.Refused.class)
        .until(() -> network.queue().xts().prepare(calls).wouldCommit());
  }
}
