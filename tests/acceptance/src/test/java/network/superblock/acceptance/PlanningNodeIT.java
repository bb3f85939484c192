package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.ethereum.Hash32.ZERO;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.PreparedXt;
import network.superblock.client.ApiException;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RelayContract;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.XtOffer;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.StatusName;
import network.superblock.protocol.scp.MessageChecks;
import network.superblock.service.clock.WallClock;
import network.superblock.testkit.RawTopics;
import network.superblock.testkit.RecordedMetrics;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * On geth the queue plans on the verifying clients, which follow the accepted blocks. The
 * sequencers trust no plan.
 */
@WholeNetwork
@Timeout(300)
@Tag("nightly")
class PlanningNodeIT {

  private static final DevKey OWNER = Accounts.user(3);
  private static final ChainId C = Rollup.number(2).chain();
  private static final Address RELAY = RollupView.CONTRACTS.relay();

  private static TestDevnet network;
  private static TokenPair token;

  private static final class OnGeth extends TestDevnet {
    OnGeth(Path data) {
      super(options(data).chains(3).client(RollupClient.GETH));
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

  @TestFactory
  List<DynamicTest> unusualLegsCommit() {
    return new UnusualLegs(network).allCommit();
  }

  @Test
  void aRingOfThreeRollupsCommitsWithAndWithoutReputation() {
    var user = Accounts.user(4);
    var ring = List.of(A, B, C);
    var labels = List.of(Bytes.fromHex("01"));

    for (var isCovered : List.of(false, true)) {
      if (isCovered) {
        network.earnReputation(user, 6 * 300_000, A, B, C);
      }
      var builder = network.demos().newXt();
      for (var i = 0; i < 3; i++) {
        var send = RelayContract.send(ring.get((i + 1) % 3), RELAY, ZERO, labels, Bytes.EMPTY);
        var receive = RelayContract.receiveAll(ring.get((i + 2) % 3), RELAY, ZERO, labels);
        // The message goes from A to B, then to C, and back to A.
        var nonce = network.rollup(ring.get(i)).nextNonce(user);
        for (var input : i == 0 ? List.of(send, receive) : List.of(receive, send)) {
          var call = DevKey.unsigned(nonce++, Optional.of(RELAY), input, 300_000);
          builder.add(ring.get(i), user.signingKey(), call);
        }
      }
      var xt = builder.sign();

      // An xT that has started already does not say whether it was covered.
      assertThat(network.report(network.submit(xt)).covered()).isIn(isCovered, null);
      network.waitFor(xt.id(), StatusName.INCLUDED);

      for (var chain : ring) {
        var rollup = network.rollup(chain).sequencer();
        xt.transactionsOn(chain).forEach(each -> rollup.awaitSuccess(RollupView.hashOf(each)));
      }
    }
  }

  /** The plan has a message from A with other data than A writes, or one that A never writes. */
  @ParameterizedTest
  @CsvSource({"10, 01", "11, 02"})
  void theAllegedSourceVotesAgainstAForgedMessageAndItRunsNowhere(int number, String forgedLabel) {
    var user = Accounts.user(number);
    var label = Bytes.fromHex(forgedLabel);
    var written = List.of(Bytes.fromHex("01"));
    var send = RelayContract.send(B, RELAY, ZERO, written, Bytes.fromHex("0a"));
    var receive = RelayContract.receiveAll(A, RELAY, ZERO, List.of(label));
    var xt =
        network
            .demos()
            .newXt()
            .add(A, user.signingKey(), DevKey.unsigned(0, Optional.of(RELAY), send, 300_000))
            .add(B, user.signingKey(), DevKey.unsigned(0, Optional.of(RELAY), receive, 300_000))
            .sign();
    // B's leg reads exactly this message, so only A can know that it is forged.
    var header = new MailboxHeader(A, B, RELAY, RELAY, ZERO, label);
    var plan = List.of(new MailboxMessage(header, Bytes.fromHex("ff")));

    var decision = offerUntilItIsValidated(new Bundle(List.of(xt), List.of(plan), new TreeMap<>()));

    var refusal =
        new VoteRefusal(
            VoteRefusal.Cause.EXECUTION_FAILED,
            MessageChecks.MUST_REPEAT + "it does not write " + header.text() + " as planned");
    assertThat(decision)
        .isInstanceOfSatisfying(
            Decision.Abort.class,
            abort ->
                assertThat(abort.reason())
                    .isEqualTo(new Decision.AbortReason.VotedDown(A, refusal)));
    for (var rollup : network.bothRollups()) {
      var height = rollup.adoptedHeight();
      Await.within(TestDevnet.LIMIT).until(() -> rollup.adoptedHeight() > height);
      assertThat(rollup.nextNonce(user)).isZero();
    }
  }

  /** Offers a bundle with the queue's real key. An offer can miss its slot, or its timer. */
  private static Decision offerUntilItIsValidated(Bundle bundle) {
    var kafka = network.devnet().endpoints().kafka();
    var queue =
        new EnvelopeSigner(
            new NetworkId(network.devnet().facts().id()),
            new Sender.Publisher(Role.XT_QUEUE_SERVICE, "forger"),
            Accounts.keyOf(PublisherRole.XT_QUEUE_SERVICE).signingKey());
    try (var topics = new RawTopics(kafka)) {
      Callable<Optional<Decision>> offerOrFind =
          () -> {
            var log = SlotTopicRelay.read(kafka);
            var validated =
                log.decided().stream()
                    .filter(end -> end.xts().equals(bundle.ids()))
                    .map(Decided::decision)
                    .filter(it -> !(it instanceof Decision.Abort(var why, _) && why.mayRunAgain()))
                    .findFirst();
            if (validated.isEmpty() && log.started().size() == log.decided().size()) {
              var slot = log.openings().getLast().slot();
              var starts =
                  log.started().stream().filter(start -> start.slot().equals(slot)).count();
              var offer = new XtOffer(new InstanceId(slot, new SequenceNumber(starts)), bundle);
              topics.write(queue.sign(Topic.XT, offer), new WallClock().instant());
            }
            return validated;
          };
      return Await.within(TestDevnet.LIMIT).until(offerOrFind, Optional::isPresent).orElseThrow();
    }
  }

  @Test
  void aNodeThatHangsRaisesAnAlertAndHoldsOnlyTheXtsOfItsRollup() {
    var queue = network.devnet().endpoints().xtQueueService();
    var metrics = new RecordedMetrics(List.of(queue), TestDevnet.LIMIT);
    var node = network.devnet().chains().rollups().getLast().verifier().orElseThrow().node();
    var held = network.demos().sign(Demo.PINGPONG, Accounts.user(5), A, C);
    node.pause();
    try {
      network.submit(held);
      awaitFailedCallsOfC(queue, 1);
      metrics.scrapeNow();
      var failed = awaitFailedCallsOfC(queue, 1);
      var height = network.rollup(C).adoptedHeight();

      network.waitFor(
          network.submit(network.sign(Demo.PINGPONG, Accounts.user(6))), StatusName.INCLUDED);

      awaitFailedCallsOfC(queue, failed + 1);
      metrics.scrapeAndHold();
      Await.within(TestDevnet.LIMIT).until(() -> network.rollup(C).adoptedHeight() > height);
      assertThat(TestDevnet.eventsOf(network.report(held.id()))).containsExactly("QUEUED");
    } finally {
      node.resume();
    }

    network.waitFor(held.id(), StatusName.INCLUDED);
    metrics.expectFired("PlanningNodeFails");
    metrics.verify();
  }

  private static double awaitFailedCallsOfC(URI queue, double least) {
    var pattern = Pattern.compile("planning_calls_total.*\"" + C + "\".*\"unresponsive\".*} (.*)");
    Callable<Double> count =
        () ->
            pattern
                .matcher(new RunningService(queue).prometheus())
                .results()
                .mapToDouble(match -> Double.parseDouble(match.group(1)))
                .sum();
    return Await.within(TestDevnet.LIMIT).until(count, it -> it >= least);
  }

  @Test
  void aNodeThatIsBehindGivesNoPredictionFromOldStateAndAbortsNothing() {
    var calls = token.transfer(OWNER.address(), 1);
    var xt = network.sign(Demo.PINGPONG, Accounts.user(7));
    network.devnet().stop("block-store-service");
    try {
      // The rollup makes this block, and its verifying client does not get it.
      token.limitMinting(499);
      network.submit(xt);

      var problem =
          assertRefused(
              () -> network.queue().xts().prepare(calls), 503, "planning-node-unavailable");

      assertThat(problem.detail()).contains("does not have block");
      assertThat(TestDevnet.eventsOf(network.report(xt.id()))).containsExactly("QUEUED");
    } finally {
      network.devnet().restart("block-store-service");
    }
    Await.within(TestDevnet.LIMIT)
        .ignoreException(ApiException.Refused.class)
        .until(() -> network.queue().xts().prepare(calls).wouldCommit());
    network.waitFor(xt.id(), StatusName.INCLUDED);
  }
}
