package network.superblock.acceptance.opstack;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.sleep;
import static network.superblock.acceptance.opstack.OpDevnet.C;
import static network.superblock.acceptance.opstack.OpDevnet.hashOf;
import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.COMMITTED;
import static network.superblock.protocol.queue.StatusName.PUBLISHED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.GreedyUser;
import network.superblock.acceptance.Results;
import network.superblock.acceptance.browser.Browser;
import network.superblock.acceptance.browser.FirstApp;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RecordedMetrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs xTs on OP rollups, also through kills, late decisions and a rewind. */
@Tag("nightly")
class OpStackIT extends OnOpDevnet {
  /** This contract counts its calls. One with an argument reverts unless that is the count. */
  private static final Bytes COUNTER =
      Bytes.fromHex("0x5f543615815f351417600f575f5ffd5b6001015f55");

  /** op-node gives a call up after 10 s. */
  private static final Duration LONG_PAUSE = Duration.ofSeconds(12);

  enum Fault {
    KILL,
    PAUSE,
    RESTART
  }

  /** Says what the rollup owes when the fault comes. */
  enum Owed {
    NOTHING,
    A_COMMITTED_XT,
    A_COMMITTED_XT_THAT_IT_HAS_NOT_READ
  }

  @Test
  void anXtIsFinalOnlyWhenBothRollupsHaveFinalizedItsBlocks() {
    network.chain(B).batcher().stop();
    var xt = submit(Demo.PINGPONG, A, B);
    try {
      network.waitFor(xt.id(), PUBLISHED);
      var finalOnL1 = network.l1().height() + OpDevnet.OPEN_L1_BLOCKS + 2;
      Await.within(LIMIT).until(() -> network.l1().height() > finalOnL1);
      assertThat(network.report(xt.id()).status()).isEqualTo(PUBLISHED);
    } finally {
      network.chain(B).batcher().start();
    }

    network.finalized(xt.id());

    for (var id : List.of(A, B)) {
      assertThat(network.chain(id).node().finalizedHead().number().value())
          .isGreaterThanOrEqualTo(network.awaitMined(xt, id));
    }
  }

  @Test
  void theFirstAppSwapsInABrowser() throws Exception {
    try (var browser = Browser.start();
        var app = FirstApp.start(network, "op-stack")) {
      app.assertSwapsAndRefusesIn(browser);
    }
  }

  @Test
  void theExplorerLeadsFromAnXtToItsBlockAndToADeposit() {
    var xt = submit(Demo.BRIDGE, A, B);
    awaitMined(xt);
    try (var browser = Browser.start()) {
      browser.visit(network.console().url().resolve("/xt/" + xt.id()));
      browser.awaitParts("#summary", " GOLD from rollup 77777", " ETH for gas.");
      browser.follow(".leg a[href^='/tx/']");
      browser.awaitText(".title .badge", "Success");
      browser.awaitParts("#overview", "Part of the xT");
      browser.follow("#overview a[href^='/block/']");
      browser.awaitParts("#block-xts", xt.id().toString());
      // An OP block begins with the deposit that sets the L1 attributes.
      browser.follow("#transactions a");
      browser.awaitParts("#overview", "From0xdeadde", "To0x420000…0015", "Value0 ETH");
      browser.visit(network.console().url().resolve("/network"));
      browser.awaitParts(".lane[data-key='%s']".formatted(A), "block #", "every 2 s");
      assertThat(browser.complaints()).isEmpty();
    }
  }

  @Test
  void anXtRunsBetweenAnOpRollupAndAStandaloneOne() {
    network.awaitMined(submit(Demo.BRIDGE, B, C), B);
  }

  @Test
  void aChainWithHistoryJoinsTakesPartAndLeavesWithoutReplacingABlock() throws IOException {
    var live = new LiveChain(network);
    live.pay();
    live.checkTheClient();
    live.putTheSequencerInBetween();
    live.pay();
    assertThat(live.report()).contains("The mode is observe");

    live.join();
    live.pay();
    live.switchOn();
    var xt = network.submitOnceItsRollupsAreKnown(live.signPingPongWithA());
    live.pay();
    network.finalized(xt);

    live.assertTheConsoleAndDoctorKnowIt();
    live.leave();
    live.pay();
    live.assertNoBlockWasReplaced();
  }

  @Test
  void anL1ReorgCostsNoLegItsNonce() {
    // The origin of a new chain lags so far behind L1's head that the reorg would miss it.
    Await.within(LIMIT)
        .alias("the L1 origin has caught up")
        .until(() -> {
          var status = network.chain(A).node().call("optimism_syncStatus");
          return status.at("/unsafe_l2/l1origin/number").asLong() + 1 >= network.l1().height();
        });
    var xt = submit(Demo.PINGPONG, A, B);
    var height = network.awaitMined(xt, A);
    network.awaitMined(xt, B);
    var mailbox = mailboxStorage();
    var replaced = network.client(A).blockAt(height);

    OpChain.reorgL1(OpDevnet.OPEN_L1_BLOCKS, List.of(network.chain(A), network.chain(B)));

    Await.within(LIMIT)
        .alias("op-node replaces the xT's block")
        .ignoreExceptions()
        .until(() -> !network.client(A).blockAt(height).equals(replaced));
    awaitMined(xt);
    assertThat(mailboxStorage()).isEqualTo(mailbox);
    assertResultsMatchReceipts(xt);
    commitsAnXt();
  }

  /**
   * A sequencer that has not read its decision gives op-node no block, so the later calls cannot
   * come then.
   */
  static Stream<Arguments> everyFaultAtEveryCall() {
    return Stream.of(
            everyFaultAt("job-started", Owed.values()),
            everyFaultAt("payload-requested", Owed.values()),
            everyFaultAt("payload-sent", Owed.NOTHING, Owed.A_COMMITTED_XT),
            everyFaultAt("head-chosen", Owed.NOTHING, Owed.A_COMMITTED_XT))
        .flatMap(cases -> cases);
  }

  private static Stream<Arguments> everyFaultAt(String call, Owed... debts) {
    return Stream.of(Fault.values())
        .flatMap(fault -> Stream.of(debts).map(owed -> Arguments.of(call, fault, owed)));
  }

  @ParameterizedTest
  @MethodSource("everyFaultAtEveryCall")
  void survives(String call, Fault fault, Owed owed) {
    var point = "sequencer.engine." + call;
    var xt = GreedyUser.signForOneBlock(network, network.nextUser());
    Runnable inject =
        () -> {
          sequencerOfA.awaitReached(point);
          inject(fault);
          sequencerOfA.release(point);
        };

    switch (owed) {
      case NOTHING -> {
        sequencerOfA.pauseAt(point);
        inject.run();
        sequencerOfA.awaitInSync();
        submitGreedily(xt);
      }
      case A_COMMITTED_XT -> {
        var decision = "sequencer.read.PreCommit";
        sequencerOfA.pauseAt(decision);
        submitGreedily(xt);
        sequencerOfA.awaitReached(decision);
        sequencerOfA.pauseAt(point);
        sequencerOfA.release(decision);
        inject.run();
      }
      case A_COMMITTED_XT_THAT_IT_HAS_NOT_READ ->
          network
              .devnet()
              .infrastructure()
              .ownStores()
              .withoutDecisions(
                  A,
                  () -> {
                    network.waitFor(submitGreedily(xt).id(), COMMITTED);
                    sequencerOfA.pauseAt(point);
                    inject.run();
                  });
    }

    awaitMined(xt);
    sequencerOfA.awaitInSync();
  }

  private void inject(Fault fault) {
    switch (fault) {
      case KILL -> {
        sequencerOfA.signal("KILL");
        sequencerOfA.restart();
      }
      case PAUSE -> {
        sequencerOfA.signal("STOP");
        sleep(LONG_PAUSE);
        sequencerOfA.signal("CONT");
      }
      case RESTART -> sequencerOfA.restart();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void decidesOneSecondLate(boolean commits) {
    var xt = guardedBy(deployOnA(COUNTER), 0, network.nextUser(), commits);

    withoutTheDecisionOn(xt, commits, () -> sleep(Duration.ofSeconds(1)));

    assertEnded(xt, commits);
  }

  @Test
  void aRollupThatCannotReadTheDecisionAsksItsPartner() {
    var xt = guardedBy(deployOnA(COUNTER), 0, network.nextUser(), true);
    var metrics = new RecordedMetrics(List.of(network.sequencer(A)), LIMIT);
    metrics.scrapeAndHold();
    var blocks = BlockCount.start(network.sequencer(A));

    withoutTheDecisionOn(
        xt,
        true,
        () -> {
          awaitMined(xt);
          network.awaitBlocks(A, 5);
        });

    blocks.assertOnTime();
    metrics.scrapeAndHold();
    metrics.expectFired("FinishedWithoutPublisher");
    metrics.verify();
  }

  private void withoutTheDecisionOn(XtRequest xt, boolean commits, Runnable meanwhile) {
    network
        .devnet()
        .infrastructure()
        .ownStores()
        .withoutDecisions(
            A,
            () -> {
              if (commits) {
                submit(xt);
              } else {
                network.submit(xt);
              }
              network.waitFor(xt.id(), commits ? COMMITTED : ABORTED);
              network.candidateOfA(xt);
              meanwhile.run();
            });
  }

  private void assertEnded(XtRequest xt, boolean commits) {
    if (commits) {
      awaitMined(xt);
      assertResultsMatchReceipts(xt);
    } else {
      // The pause after a held block begins only when the sequencer has read the decision.
      Await.within(LIMIT).until(() -> !sequencerOfA.status().state().equals("BUILDING_LOCKED"));
      awaitBothInSync();
      commitsAnXt();
      assertThat(network.client(A).blockOf(hashOf(xt.transactionsOn(A).getFirst()))).isEmpty();
    }
  }

  /** A correction comes with the block's verdict, which may be later than the receipts. */
  private void assertResultsMatchReceipts(XtRequest xt) {
    Await.within(LIMIT)
        .untilAsserted(() ->
            Results.assertMatchReceipts(
                network.report(xt.id()).results(),
                xt,
                (chain, transaction) ->
                    network
                        .client(chain)
                        .receipt(hashOf(transaction))
                        .orElseThrow(() -> new AssertionError("no receipt on " + chain))));
  }

  /** Returns the hash of all that A's mailbox stores, which is mainly its roots. */
  private String mailboxStorage() {
    var mailbox = ChainSetup.ON_ROLLUPS.mailbox().toString();
    return network
        .client(A)
        .call("eth_getProof", mailbox, List.of(), "latest")
        .required("storageHash")
        .asString();
  }
}
