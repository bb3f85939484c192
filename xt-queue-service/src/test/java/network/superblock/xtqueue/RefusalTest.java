package network.superblock.xtqueue;

import static java.util.stream.Collectors.joining;
import static network.superblock.xtqueue.ManualRegistry.IDLE;
import static network.superblock.xtqueue.ProblemDetails.assertPassing;
import static network.superblock.xtqueue.ProblemDetails.assertProblem;
import static network.superblock.xtqueue.Wallet.A;
import static network.superblock.xtqueue.Wallet.B;
import static network.superblock.xtqueue.Wallet.C;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.AdmissionRefusal;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What can be read and is no xT, or none that the queue takes now; each has a type of its own. */
@Timeout(240)
class RefusalTest {

  private static final BigInteger PRICE = BigInteger.valueOf(7_000_000_001L);
  private static final Wallet WALLET = new Wallet(21);

  private static TestNetwork network;
  private static QueueClient client;

  @BeforeAll
  static void startASmallQueue() {
    network = TestNetwork.start();
    var queue =
        new ManualRegistry()
            .queue(network, "queue")
            .set("superblock.queue.max-waiting", 40)
            .set("superblock.queue.max-per-signer", 2);
    client = new QueueClient(queue.start());
    client.awaitReady();
  }

  @AfterAll
  static void stop() {
    network.close();
  }

  @AfterEach
  void empty() {
    for (var xt : client.get("/api/v1/xts?status=QUEUED").body().get("items")) {
      assertThat(client.delete(XtId.fromHex(xt.get("xtId").asString())).status()).isEqualTo(200);
    }
  }

  static Stream<Arguments> refused() {
    var onA = WALLET.dynamicFee(A, PRICE, 0);
    var onB = WALLET.dynamicFee(B, PRICE, 0);
    return Stream.of(
        Arguments.of(AdmissionRefusal.SINGLE_CHAIN, json()),
        Arguments.of(AdmissionRefusal.SINGLE_CHAIN, json(leg(A, onA))),
        Arguments.of(AdmissionRefusal.CHAIN_NAMED_TWICE, json(leg(A, onA), leg(A, onA))),
        Arguments.of(AdmissionRefusal.EMPTY_LEG, json(leg(A, onA), leg(B))),
        Arguments.of(
            AdmissionRefusal.UNKNOWN_CHAIN, QueueClient.json(WALLET.xt(A, new ChainId(5)))),
        Arguments.of(AdmissionRefusal.INACTIVE_CHAIN, QueueClient.json(WALLET.xt(A, IDLE))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            json(leg(A, onA), leg(B, Bytes.fromHex("dead")))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            json(leg(A, onA), leg(B, Bytes.fromHex("02c0")))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION,
            json(leg(A, onA), leg(B, onB.concat(Bytes.of((byte) 0))))),
        Arguments.of(
            AdmissionRefusal.MALFORMED_TRANSACTION, json(leg(A, onA), leg(B, Wallet.UNPROTECTED))),
        Arguments.of(AdmissionRefusal.WRONG_CHAIN, json(leg(A, onA), leg(B, onA))),
        Arguments.of(
            AdmissionRefusal.WRONG_CHAIN, json(leg(A, onA), leg(B, WALLET.legacy(A, PRICE)))),
        Arguments.of(
            AdmissionRefusal.TOO_MANY_CHAINS,
            json(
                IntStream.rangeClosed(1, 33)
                    .mapToObj(chain -> leg(new ChainId(chain), onA))
                    .toArray(String[]::new))),
        Arguments.of(
            AdmissionRefusal.TOO_MANY_TRANSACTIONS,
            json(leg(A, onA), leg(B, Stream.generate(() -> onB).limit(65).toArray(Bytes[]::new)))),
        Arguments.of(
            AdmissionRefusal.TOO_LARGE,
            json(
                leg(A, WALLET.dynamicFee(A, PRICE, 66_000)),
                leg(B, WALLET.dynamicFee(B, PRICE, 66_000)))),
        Arguments.of(AdmissionRefusal.UNBOUND, json(leg(A, onA), leg(B, onB))),
        Arguments.of(AdmissionRefusal.UNBOUND, json(leg(A, WALLET.legacy(A, PRICE)), leg(B, onB))),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("PT0S")),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("-PT1S")),
        Arguments.of(AdmissionRefusal.BAD_DEADLINE, expiring("PT1H1S")));
  }

  @ParameterizedTest
  @MethodSource("refused")
  void refusesWhatIsNoXt(AdmissionRefusal refusal, String body) {
    var answer = client.postJson("/api/v1/xts", body);
    assertProblem(answer, refusal == AdmissionRefusal.TOO_LARGE ? 413 : 422, nameOf(refusal));
    assertThat(client.get("/api/v1/xts?status=QUEUED").body().get("items")).isEmpty();
  }

  @Test
  void refusesWhatASignerHasTooManyOf() {
    var wallet = new Wallet(22);
    for (var i = 0; i < 2; i++) {
      assertThat(client.submit(wallet.xt(A, B)).status()).isEqualTo(202);
    }
    assertPassing(client.submit(wallet.xt(A, B)), 429, "signer-limit");
    assertThat(client.submit(new Wallet(23).xt(A, B)).status()).isEqualTo(202);
  }

  @Test
  void refusesWhatTheQueueHasNoRoomFor() {
    // No sequencer answers here, so new signers get only a tenth of the places.
    var first = new Wallet(24).xt(A, B);
    assertThat(client.submit(first).status()).isEqualTo(202);
    for (var i = 25; i < 28; i++) {
      assertThat(client.submit(new Wallet(i).xt(A, C)).status()).isEqualTo(202);
    }
    assertPassing(client.submit(new Wallet(28).xt(A, B)), 503, "queue-full");
    // What is in there already has its place.
    assertThat(client.submit(first).status()).isEqualTo(200);
  }

  @Test
  void refusesEverythingNewWhileAnOperatorHasPausedIt() {
    var xt = new Wallet(29).xt(A, B);
    assertThat(client.post("/api/v1/admission/pause").body().get("paused").asBoolean()).isTrue();
    assertPassing(client.submit(xt), 503, "admission-paused");
    assertThat(client.post("/api/v1/admission/resume").body().get("paused").asBoolean()).isFalse();
    assertThat(client.submit(xt).status()).isEqualTo(202);
  }

  @Test
  void openApiNamesEveryProblemThatASubmissionMayMeet() {
    var api = client.get("/v3/api-docs").body();
    var submission = api.at("/paths/~1api~1v1~1xts/post/responses").toString();
    for (var refusal : AdmissionRefusal.values()) {
      assertThat(submission).contains("urn:superblock:problem:" + nameOf(refusal) + "\"");
    }
    assertThat(submission).contains("malformed-body", "body-too-large", "\"202\"");
    assertThat(api.at("/paths/~1api~1v1~1xts~1simulate/post/responses").toString())
        .contains("sequencer-silent", "simulation-too-deep");
    assertThat(api.at("/paths/~1api~1v1~1xts~1prepare/post/responses").toString())
        .contains("PreparedXt", "simulation-busy", "bad-deadline");
    assertThat(api.at("/paths/~1api~1v1~1xts~1{xtId}/delete/responses").toString())
        .contains("not-queued", "not-found");
  }

  private static String nameOf(AdmissionRefusal refusal) {
    return refusal.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private static String expiring(String lifetime) {
    return QueueClient.json(WALLET.xt(Duration.parse(lifetime), A, B));
  }

  private static String leg(ChainId chain, Bytes... transactions) {
    return "{\"chainId\":%s,\"rawTransactions\":[%s]}"
        .formatted(
            chain, Arrays.stream(transactions).map(raw -> "\"" + raw + "\"").collect(joining(",")));
  }

  private static String json(String... legs) {
    return "{\"transactions\":[%s]}".formatted(String.join(",", legs));
  }
}
