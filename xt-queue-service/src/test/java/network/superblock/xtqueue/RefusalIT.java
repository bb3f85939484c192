package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.CANCELLED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.testkit.ProblemAssertions.assertProblem;
import static network.superblock.xtqueue.ManualRegistry.IDLE;
import static network.superblock.xtqueue.QueueAssertions.assertKnown;
import static network.superblock.xtqueue.QueueAssertions.assertQueued;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.api.xt.XtSubmission;
import network.superblock.api.xt.XtSubmission.SubmittedLeg;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import network.superblock.xtqueue.domain.mempool.AdmissionRefusal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What can be read and is no xT, or none that the queue takes now; each has a type of its own. */
@Timeout(240)
@Tag("acceptance")
class RefusalIT {

  private static final BigInteger PRICE = BigInteger.valueOf(7_000_000_001L);
  private static final Wallet WALLET = new Wallet(21);

  private static TestNetwork network;
  private static SuperblockClient client;
  private static RawHttp raw;

  @BeforeAll
  static void startASmallQueue() {
    network = TestNetwork.start();
    var queue =
        new ManualRegistry()
            .queue(network, "queue")
            .set("superblock.queue.max-waiting", 40)
            .set("superblock.queue.max-per-signer", 2);
    var service = RunningService.of(queue.start());
    client = service.client();
    raw = service.raw();
    service.awaitReady();
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @AfterEach
  void empty() {
    for (var xt : client.xts().withStatus(QUEUED, null, null).items()) {
      assertThat(client.xts().cancelAsOperator(xt.xtId()).status()).isEqualTo(CANCELLED);
    }
  }

  static Stream<Arguments> refused() {
    var onA = WALLET.dynamicFee(A, PRICE, 0);
    var onB = WALLET.dynamicFee(B, PRICE, 0);
    return Stream.of(
        Arguments.of(AdmissionRefusal.SINGLE_CHAIN, submission()),
        Arguments.of(AdmissionRefusal.SINGLE_CHAIN, submission(leg(A, onA))),
        Arguments.of(AdmissionRefusal.CHAIN_NAMED_TWICE, submission(leg(A, onA), leg(A, onA))),
        Arguments.of(AdmissionRefusal.EMPTY_LEG, submission(leg(A, onA), leg(B))),
        Arguments.of(AdmissionRefusal.UNKNOWN_CHAIN, XtSubmission.of(WALLET.xt(A, new ChainId(5)))),
        Arguments.of(AdmissionRefusal.INACTIVE_CHAIN, XtSubmission.of(WALLET.xt(A, IDLE))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            submission(leg(A, onA), leg(B, Bytes.fromHex("dead")))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            submission(leg(A, onA), leg(B, Bytes.fromHex("02c0")))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            submission(leg(A, onA), leg(B, onB.concat(Bytes.of((byte) 0))))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            submission(leg(A, onA), leg(B, Wallet.UNPROTECTED))),
        Arguments.of(AdmissionRefusal.WRONG_CHAIN, submission(leg(A, onA), leg(B, onA))),
        Arguments.of(
            AdmissionRefusal.WRONG_CHAIN, submission(leg(A, onA), leg(B, WALLET.legacy(A, PRICE)))),
        Arguments.of(
            AdmissionRefusal.TOO_MANY_CHAINS,
            submission(
                IntStream.rangeClosed(1, 33)
                    .mapToObj(chain -> leg(new ChainId(chain), onA))
                    .toArray(SubmittedLeg[]::new))),
        Arguments.of(
            AdmissionRefusal.TOO_MANY_TRANSACTIONS,
            submission(
                leg(A, onA), leg(B, Stream.generate(() -> onB).limit(65).toArray(Bytes[]::new)))),
        Arguments.of(
            AdmissionRefusal.TOO_LARGE,
            submission(
                leg(A, WALLET.dynamicFee(A, PRICE, 66_000)),
                leg(B, WALLET.dynamicFee(B, PRICE, 66_000)))),
        Arguments.of(AdmissionRefusal.UNBOUND, submission(leg(A, onA), leg(B, onB))),
        Arguments.of(
            AdmissionRefusal.UNBOUND, submission(leg(A, WALLET.legacy(A, PRICE)), leg(B, onB))),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("PT0S")),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("-PT1S")),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("PT1H1S")));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void refusesWhatIsNoXt(AdmissionRefusal refusal, XtSubmission body) {
    var response = raw.post("/api/v1/xts", body);
    assertProblem(response, refusal == AdmissionRefusal.TOO_LARGE ? 413 : 422, nameOf(refusal));
    assertThat(client.xts().withStatus(QUEUED, null, null).items()).isEmpty();
  }

  @Test
  void refusesWhatASignerHasTooManyOf() {
    var wallet = new Wallet(22);
    for (var i = 0; i < 2; i++) {
      assertQueued(client, wallet.xt(A, B));
    }
    assertRefusedForNow(wallet.xt(A, B), 429, "signer-limit");
    assertQueued(client, new Wallet(23).xt(A, B));
  }

  @Test
  void refusesWhatTheQueueHasNoCapacityFor() {
    // No sequencer responds here, so new signers get only a tenth of the capacity.
    var first = new Wallet(24).xt(A, B);
    assertQueued(client, first);
    for (var i = 25; i < 28; i++) {
      assertQueued(client, new Wallet(i).xt(A, C));
    }
    assertRefusedForNow(new Wallet(28).xt(A, B), 503, "queue-full");
    // What is in there already counts against the capacity.
    assertKnown(client, first);
  }

  @Test
  void refusesEverythingNewWhileAnOperatorHasPausedIt() {
    var xt = new Wallet(29).xt(A, B);
    assertThat(client.xts().pause().paused()).isTrue();
    assertRefusedForNow(xt, 503, "admission-paused");
    assertThat(client.xts().resume().paused()).isFalse();
    assertQueued(client, xt);
  }

  @Test
  void openApiNamesEveryProblemThatASubmissionMayMeet() {
    var api = raw.get("/v3/api-docs").json();
    var submission = api.at("/paths/~1api~1v1~1xts/post/responses").toString();
    for (var refusal : AdmissionRefusal.values()) {
      assertThat(submission).contains("urn:superblock:problem:" + nameOf(refusal) + "\"");
    }
    assertThat(submission).contains("malformed-body", "body-too-large", "\"202\"");
    assertThat(api.at("/paths/~1api~1v1~1xts~1simulate/post/responses").toString())
        .contains("sequencer-unresponsive", "planning-node-unavailable");
    assertThat(api.at("/paths/~1api~1v1~1xts~1prepare/post/responses").toString())
        .contains("PreparedXt", "overloaded", "bad-deadline");
    assertThat(api.at("/paths/~1api~1v1~1xts~1{xtId}/delete/responses").toString())
        .contains("not-queued", "not-found");
  }

  private static String nameOf(AdmissionRefusal refusal) {
    return refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static XtSubmission expiring(String lifetime) {
    return XtSubmission.of(WALLET.xt(Duration.parse(lifetime), A, B));
  }

  private static SubmittedLeg leg(ChainId chain, Bytes... transactions) {
    return new SubmittedLeg(chain, List.of(transactions));
  }

  private static XtSubmission submission(SubmittedLeg... legs) {
    return new XtSubmission(List.of(legs));
  }

  /** Checks a refusal that may be none a little later. */
  private static void assertRefusedForNow(XtRequest xt, int status, String type) {
    var response = raw.post("/api/v1/xts", XtSubmission.of(xt));
    assertProblem(response, status, type);
    assertThat(response.header("Retry-After")).isPresent();
  }
}
