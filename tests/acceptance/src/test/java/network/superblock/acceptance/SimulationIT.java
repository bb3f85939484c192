package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.List;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtQuote;
import network.superblock.api.xt.XtQuote.QuotedGas;
import network.superblock.api.xt.XtReason;
import network.superblock.client.ReusableQuote;
import network.superblock.client.XtException;
import network.superblock.contracts.Multicall3;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Asking what would become of an xT, which the queue determines with the sequencers' help. */
@Timeout(240)
@WholeNetwork
@Tag(WholeNetwork.CONCURRENT)
class SimulationIT {

  private final TestDevnet network;
  private final DevKey owner;

  SimulationIT(TestDevnet network) {
    this.network = network;
    this.owner = network.newUser();
  }

  @Test
  void aTrueCycleWouldCommitAndNothingOfItIsKept() {
    var xt = network.sign(Demo.PINGPONG, owner);
    var report = simulated(xt);
    assertThat(report.wouldCommit()).as("%s", report).isTrue();
    assertThat(report.xtId()).isEqualTo(xt.id());
    assertThat(report.votes())
        .extracting(SimulationReport.VoteReport::chainId)
        .containsExactly(A, B);

    assertRefused(() -> network.report(xt.id()), 404, "not-found");
    for (var rollup : network.bothRollups()) {
      assertThat(rollup.nextNonce(owner)).isEqualTo(rollup.minedNonce(owner));
    }
  }

  @Test
  void aBridgeWithoutFundsWouldNotAndTheResponseSaysWhy() {
    var report = simulated(network.sign(Demo.BRIDGE_NO_FUNDS, owner));
    assertThat(report.wouldCommit()).as("%s", report).isFalse();
    var reason = requireNonNull(report.reason());
    assertThat(reason.kind()).as("%s", reason).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(reason.cause()).as("%s", reason).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
    assertThat(reason.detail()).contains("ERC20InsufficientBalance");
  }

  @Test
  void callTracesAreOffByDefault() {
    var xt = network.submit(network.sign(Demo.BRIDGE_NO_FUNDS, owner));
    network.waitFor(xt, StatusName.ABORTED);
    var call = UnsignedXt.UnsignedCall.of(owner.address(), owner.address(), Bytes.EMPTY);

    assertRefused(() -> network.console().xts().trace(xt), 403, "tracing-disabled");
    assertRefused(
        () -> network.console().xts().trace(UnsignedXt.of(A, call)), 403, "tracing-disabled");
  }

  @Test
  void aReusedQuoteCommitsValidCallsAndCostsNothingOtherwise() {
    var token = new TokenPair(network, owner, TokenPair.SUPPLY);
    var client = network.console();
    var signer = TestDevnet.signerOf(owner);
    var receiver = DevKey.named("a receiver of quoted transfers").address();
    var transfers = new ReusableQuote(client);
    var quote = requireNonNull(transfers.simulate(token.transfer(receiver, 1)).quote());

    // A quote with too little gas on B.
    var onB = quote.addedLegs().getFirst();
    var starved =
        new XtQuote.AddedLeg(B, onB.callers(), null, onB.inbox(), new QuotedGas(30_000, 30_000));
    var forged = new XtQuote(A, quote.calls(), quote.inbox(), List.of(starved));
    var xt = client.send(token.transfer(receiver, 5).withQuote(forged), signer);
    network.waitFor(xt, StatusName.ABORTED);

    assertThatExceptionOfType(XtException.WouldFail.class)
        .isThrownBy(() -> transfers.sendAndWait(token.transfer(Multicall3.ADDRESS, 3), signer))
        .withMessageContaining("anybody can take it");

    transfers.sendAndWait(token.transfer(receiver, 7), signer);
    assertThat(token.balance(B, receiver)).isEqualTo(7);
    assertThat(token.balance(A, owner.address())).isEqualTo(TokenPair.SUPPLY - 7);
  }

  @Test
  void anOrderWithAQuoteGetsTheErrorOfItsSimulation() {
    var token = new TokenPair(network, owner, TokenPair.SUPPLY);
    var user = token.newUser(100);
    token.relay(token.order(user, 0, 1, 1));
    var greedy = token.laterOrder(user, 1, 2, 3, token.quoteOrder(user));
    var relayer = network.console().withApiKey("an app with a greedy user");

    assertRefused(() -> relayer.waitForOrder(greedy), 422, "would-fail");
    assertThat(token.balance(B, user.address())).isOne();
  }

  /** Returns the report of a simulation, which must not be refused. */
  private SimulationReport simulated(XtRequest xt) {
    return network.simulate(xt);
  }
}
