package network.superblock.xtqueue;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import network.superblock.api.ApiLimits;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.TransactionPosition;
import network.superblock.api.xt.XtReason;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.SuperblockClient;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxAccess.Consumed;
import network.superblock.protocol.mailbox.MailboxAccess.Written;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.planning.SimulatedLeg;
import network.superblock.protocol.scp.SimulationResult;
import network.superblock.protocol.scp.SimulationResult.Failed;
import network.superblock.protocol.scp.SimulationResult.MissingMessage;
import network.superblock.protocol.scp.SimulationResult.Succeeded;
import network.superblock.service.simulation.QueueToken;
import network.superblock.service.simulation.SimulateLegRequest;
import network.superblock.service.simulation.SimulationPurpose;
import network.superblock.testkit.RawHttp;
import network.superblock.xtqueue.xt.XtReasons;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** The sequencers' responses are scripted here; their own tests have real nodes behind them. */
@Timeout(240)
@Tag("acceptance")
class SimulationIT {

  private static final String PATH = "/api/v1/xts/simulate";

  private final QueueScene scene = QueueScene.shared();
  private final SuperblockClient client = scene.client;
  private final RawHttp raw = scene.service.raw();

  private final Wallet wallet = new Wallet(700);
  private final ScriptedSequencer onA = new ScriptedSequencer();
  private final ScriptedSequencer onB = new ScriptedSequencer();

  @BeforeEach
  void register() {
    scene.registry.sequencers.put(A, onA.endpoint());
    scene.registry.sequencers.put(B, onB.endpoint());
  }

  @AfterEach
  void close() {
    scene.registry.resetSequencers();
    onA.close();
    onB.close();
  }

  @Test
  void saysThatItWouldCommitAndKeepsNothing() {
    var hello = message(A, B, 1);
    onA.simulates(_ -> succeeded(new Written(hello)));
    onB.simulates(request -> reading(hello, request));
    var xt = wallet.xt(A, B);
    var before = client.xts().list(null, null);

    var response = simulate(xt);

    assertThat(response.wouldCommit()).isTrue();
    assertThat(response.reason()).isNull();
    assertThat(response.votes()).hasSize(2);
    assertThat(response.xtId()).isEqualTo(xt.id());
    assertRefused(() -> client.xts().get(xt.id()), 404, "not-found");
    assertThat(client.xts().list(null, null)).isEqualTo(before);
  }

  @Test
  void namesTheTransactionsThatCouldRunAlone() {
    var usingMailbox = new SimulatedLeg.CallResult(30_000, true, Bytes.EMPTY, List.of(), false);
    onA.measures(_ -> new SimulatedLeg(succeeded(), List.of(usingMailbox), true));
    onB.simulates(_ -> succeeded());

    assertThat(simulate(wallet.xt(A, B)).unsafeAlone())
        .containsExactly(new TransactionPosition(B, 0));
  }

  @Test
  void takesProtobufToo() {
    onA.simulates(_ -> succeeded());
    onB.simulates(_ -> succeeded());

    var body = BodyPublishers.ofByteArray(MessageCodec.encodeXtRequest(wallet.xt(A, B)).toArray());
    var response =
        raw.send("POST", PATH, "application/x-protobuf", body).as(SimulationReport.class);

    assertThat(response.wouldCommit()).isTrue();
  }

  @Test
  void saysWhoWouldVoteAgainstItAndWhy() {
    onA.simulates(_ -> new Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "no funds")));
    onB.simulates(_ -> succeeded());

    var report = simulate(wallet.xt(A, B));

    assertThat(report.wouldCommit()).isFalse();
    assertThat(reasonOf(report).kind()).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(reasonOf(report).chains()).containsExactly(A);
    assertThat(reasonOf(report).detail()).isEqualTo("no funds");
    assertThat(report.votes().getFirst().commits()).isFalse();
  }

  @Test
  void givesTheReasonAsASentenceAndAsFields() {
    var refusal =
        new VoteRefusal(VoteRefusal.Cause.TIPS_TOO_LOW, "pay\nmore")
            .withTransaction(1, Bytes.EMPTY)
            .withRevertData(Bytes.fromHex("deadbeef"))
            .withMissingMessage(message(B, A, 1).header())
            .withMissingTip(Wei.of(Long.MAX_VALUE));
    onA.simulates(_ -> new Failed(refusal));
    onB.simulates(_ -> succeeded());

    var reason = raw.post(PATH, XtSubmission.of(wallet.xt(A, B))).json().get("reason");

    assertThat(reason.get("summary").asString())
        .isEqualTo(
            "Rollup %s voted against it because the tips are %d wei too low: pay?more.",
            A, Long.MAX_VALUE);
    assertThat(reason.at("/transaction/index").asInt()).isEqualTo(1);
    assertThat(reason.get("revertData").asString()).isEqualTo("0xdeadbeef");
    assertThat(reason.at("/missingMessage/source").asLong()).isEqualTo(B.value());
    assertThat(reason.get("missingTip").stringValue()).isEqualTo("9223372036854775807");
    assertThat(XtReasons.fromJson(reason.toString()))
        .extracting(XtReasons::toAbortReason)
        .isEqualTo(new AbortReason.VotedDown(A, refusal));
  }

  @Test
  void blamesTheRollupThatFailedAndNotOneThatWaitedForIt() {
    onA.simulates(request -> reading(message(B, A, 1), request));
    onB.simulates(_ -> new Failed(new VoteRefusal(VoteRefusal.Cause.EXECUTION_FAILED, "no funds")));

    var report = simulate(wallet.xt(A, B));

    assertThat(reasonOf(report).chains()).containsExactly(B);
    assertThat(reasonOf(report).cause()).isEqualTo(VoteRefusal.Cause.EXECUTION_FAILED);
  }

  @Test
  void blamesTheEndOfALineOfWaitingRollups() {
    try (var onC = new ScriptedSequencer()) {
      scene.registry.sequencers.put(Wallet.C, onC.endpoint());
      onA.simulates(request -> reading(message(B, A, 1), request));
      onB.simulates(request -> reading(message(Wallet.C, B, 1), request));
      onC.simulates(_ -> succeeded());

      var report = simulate(wallet.xt(A, B, Wallet.C));

      assertThat(reasonOf(report).chains()).containsExactly(B);
    }
  }

  @ParameterizedTest
  @EnumSource(
      names = {"BLOCK_FULL", "RECOVERING", "NODE_UNAVAILABLE", "STALE_PLAN", "MAILBOX_FAILED"})
  void aRollupsOwnFailureIsAnErrorAndNoPrediction(VoteRefusal.Cause cause) {
    onA.simulates(request -> reading(message(B, A, 1), request));
    onB.simulates(_ -> new Failed(new VoteRefusal(cause, "")));

    var problem = assertRefused(() -> simulate(wallet.xt(A, B)), 502, "sequencer-declined");

    assertThat(problem.detail()).contains(B.toString());
  }

  @Test
  void allRoundsOfARollupRunInTheBlockThatItNamedFirst() {
    var parents = new CopyOnWriteArrayList<Long>();
    onA.announces(0, Wei.ZERO, L1Fees.NONE);
    onB.simulates(_ -> succeeded(new Written(message(B, A, 1))));
    onA.simulates(request -> {
      parents.add(request.block().parent().number().value());
      onA.announces(parents.size(), Wei.ZERO, L1Fees.NONE);
      return reading(message(B, A, 1), request);
    });

    assertThat(simulate(wallet.xt(A, B)).wouldCommit()).isTrue();
    assertThat(parents).containsExactly(0L, 0L);
  }

  @Test
  void simulationsShareAnAnnouncementUntilItsBlockIsDue() {
    scene.registry.sequencers.put(ManualRegistry.SLOW_BLOCKS, onB.endpoint());
    var parents = new CopyOnWriteArrayList<Long>();
    onB.simulates(request -> {
      parents.add(request.block().parent().number().value());
      return succeeded();
    });

    for (var number = 0; number < 3; number++) {
      var parent = new BlockRef(new BlockNumber(number), Hash32.ZERO);
      onB.announces(parent, Wei.ZERO, L1Fees.NONE, number == 0 ? Duration.ZERO : TIMEOUT);
      assertThat(simulate(wallet.xt(A, ManualRegistry.SLOW_BLOCKS)).wouldCommit()).isTrue();
    }

    assertThat(parents).containsExactly(0L, 1L, 1L);
  }

  @Test
  void aPlanningNodeThatIsDownIsAnErrorThatHidesItsAddress() {
    scene.registry.sequencers.put(ManualRegistry.VERIFIED, onB.endpoint());
    onA.simulates(_ -> succeeded());
    onB.simulates(_ -> succeeded());
    var xt = wallet.xt(A, ManualRegistry.VERIFIED);

    var problem = assertRefused(() -> simulate(xt), 503, "planning-node-unavailable");

    assertThat(problem.detail())
        .contains(ManualRegistry.VERIFIED.toString())
        .doesNotContain("127.");
    assertThat(simulate(wallet.xt(A, B)).wouldCommit()).isTrue();
  }

  @Test
  void aSequencerTellsUsersApartWithoutLearningTheirAddresses() {
    var first = nameOnA("192.0.2.7");

    assertThat(first).matches("[0-9a-f]{32}").isNotEqualTo(onB.lastUser());
    assertThat(nameOnA("192.0.2.8")).isNotEqualTo(first);
    assertThat(nameOnA("192.0.2.7")).isEqualTo(first);
    assertThat(nameOnA("key shop")).isEqualTo("key shop");
  }

  private String nameOnA(String caller) {
    scene.simulator.simulate(caller, Mono.just(wallet.xt(A, B))).block(TIMEOUT);
    return onA.lastUser();
  }

  @Test
  void oneUserTakesNeitherAllCapacityNorThatOfTheQueue() {
    var xt = wallet.xt(A, B);
    var simulator = scene.simulator;
    var held = Disposables.composite();
    CompletableFuture<SimulationReport> waiting;
    try {
      takeAllCapacityOf("127.0.0.1", held);
      assertRefused(() -> simulate(xt), 503, "overloaded");
      assertThat(simulator.simulate("10.0.0.7", Mono.just(xt)).block(TIMEOUT)).isNotNull();

      for (var hog = 0; hog < ApiLimits.SIMULATIONS_PER_CALLER; hog++) {
        takeAllCapacityOf("hog " + hog, held);
      }
      waiting = simulator.simulate("10.0.0.8", Mono.just(xt)).toFuture();
      scene.awaitOffer(scene.submitted(701));
      assertThat(onA.lastToken().map(QueueToken::purpose)).contains(SimulationPurpose.PLAN);
      assertThat(waiting).isNotDone();
    } finally {
      held.dispose();
      scene.clear();
    }
    assertThat(waiting).succeedsWithin(TIMEOUT);
  }

  /** Asks for more simulations than can run or wait. */
  private void takeAllCapacityOf(String user, Disposable.Composite held) {
    for (var i = 0; i < 100; i++) {
      held.add(scene.simulator.simulate(user, Mono.never()).onErrorComplete().subscribe());
    }
  }

  @Test
  void saysThatAMessageWouldBeMissing() {
    onA.simulates(_ -> succeeded());
    onB.simulates(request -> reading(message(A, B, 1), request));

    var response = raw.post(PATH, XtSubmission.of(wallet.xt(A, B)));

    assertThat(response.status()).isEqualTo(200);
    var report = response.as(SimulationReport.class);
    assertThat(reasonOf(report).kind()).isEqualTo(XtReason.Kind.VOTED_DOWN);
    assertThat(reasonOf(report).cause()).isEqualTo(VoteRefusal.Cause.MESSAGE_MISSING);
    assertThat(requireNonNull(reasonOf(report).missingMessage()).source()).isEqualTo(A);
    assertThat(response.text()).doesNotContain("MailboxHeader");
  }

  @Test
  void saysThatTheMailboxesWouldDisagree() {
    onA.simulates(_ -> succeeded(new Written(message(A, B, 1))));
    onB.simulates(_ -> succeeded());

    var report = simulate(wallet.xt(A, B));

    assertThat(reasonOf(report).kind()).isEqualTo(XtReason.Kind.MAILBOX_MISMATCH);
  }

  @Test
  void refusesWhatTheQueueWouldRefuse() {
    assertRefused(() -> simulate(wallet.xt(A, new ChainId(5))), 422, "unknown-chain");
    assertProblem(raw.post(PATH, "{"), 400, "malformed-body");
  }

  @Test
  void saysWhichSequencerIsUnresponsive() {
    onA.simulates(_ -> succeeded());
    scene.registry.sequencers.put(B, URI.create("http://127.0.0.1:" + Port.findFree().number()));
    assertUnresponsive(wallet.xt(A, B));
    scene.registry.sequencers.remove(B);
    assertUnresponsive(wallet.xt(A, B));
  }

  @Test
  void saysThatASequencerDoesNotSimulate() {
    onA.simulates(_ -> succeeded());
    onB.responds(ScriptedSequencer.error(-32005, "too many simulations are running"));
    var busy = assertRefused(() -> simulate(wallet.xt(A, B)), 502, "sequencer-declined");
    assertThat(busy.detail()).contains(B.toString(), "too many simulations are running");
    onB.responds("\"result\":{\"outcome\":\"whatever\"}");
    assertRefused(() -> simulate(wallet.xt(A, B)), 502, "sequencer-declined");
  }

  @Test
  void messagesWithoutEndExceedTheBudget() {
    onA.simulates(request -> asking(B, A, request.round().inbox().size()));
    onB.simulates(request -> asking(A, B, request.round().inbox().size()));

    var report = simulate(wallet.xt(A, B));

    assertThat(report.wouldCommit()).isFalse();
    assertThat(reasonOf(report).cause()).isEqualTo(VoteRefusal.Cause.OVER_BUDGET);
  }

  /** Whatever it is given, it sends one more and asks for one more. */
  private static SimulationResult asking(ChainId peer, ChainId self, int given) {
    var written =
        IntStream.rangeClosed(0, given).mapToObj(number -> message(self, peer, number)).toList();
    return new MissingMessage(message(peer, self, given).header(), written);
  }

  private static SimulationResult succeeded(MailboxAccess... accesses) {
    return new Succeeded(List.of(accesses));
  }

  private static SimulationResult reading(MailboxMessage wanted, SimulateLegRequest request) {
    return request.round().inbox().contains(wanted)
        ? succeeded(new Consumed(wanted))
        : new MissingMessage(wanted.header(), List.of());
  }

  private static MailboxMessage message(ChainId from, ChainId to, int number) {
    var contract = Address.fromHex("aa".repeat(20));
    var header =
        new MailboxHeader(
            from,
            to,
            contract,
            contract,
            Hash32.ZERO,
            Bytes.of(Integer.toString(number).getBytes(UTF_8)));
    return new MailboxMessage(header, Bytes.of("hello".getBytes(UTF_8)));
  }

  private void assertUnresponsive(XtRequest xt) {
    var problem = assertRefused(() -> simulate(xt), 503, "sequencer-unresponsive");
    assertThat(problem.detail()).contains(B.toString());
  }

  private SimulationReport simulate(XtRequest xt) {
    return client.xts().simulate(XtSubmission.of(xt));
  }

  private static XtReason reasonOf(SimulationReport report) {
    return requireNonNull(report.reason(), report::toString);
  }
}
