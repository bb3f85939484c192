package network.superblock.acceptance.wallets;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.protocol.queue.StatusName.SETTLED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import network.superblock.api.ApiJson;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.cli.SuperblockCli;
import network.superblock.cli.command.Exit;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.RollupDeployment;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RawHttp;
import network.superblock.testkit.WrongClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Adds the cases that do not depend on the execution client. */
class WalletsOnAnvilIT extends WalletsIT {

  @Override
  RollupClient client() {
    return RollupClient.ANVIL;
  }

  @Test
  void aRefusedXtIsAnErrorThatNamesTheLeg() {
    assertThat(refusal(leg -> leg.put("chainId", 5)))
        .contains("Transaction 0 of chain 5 is signed for chain 88888");
    assertThat(refusal(leg -> leg.putArray("rawTransactions").add("0x1234")))
        .contains("Transaction 0 of chain 88888");
    var key = Accounts.user(4).signingKey();
    var body = DevKey.unsigned(0, Optional.empty(), Bytes.EMPTY, 60_000);
    var demos = new Demos(devnet.endpoints().sequencers(), new SecureRandom());
    var unknown = demos.newXt().add(A, key, body).add(new ChainId(5), key, body).sign();
    assertThat(refusalOf(XtSubmission.of(unknown))).contains("Chain 5 is not registered");
  }

  @Test
  void theHandbooksExamplesWorkAsWritten() throws Exception {
    var user = Accounts.user(10);
    assertThat(send(Exit.OK, user, snippet("json"), "--allow-unsafe-alone")).contains("blocks");

    var pingPong = RollupDeployment.by(Accounts.owner().address()).pingPong().toString();
    var java = ProcessHandle.current().info().command().orElseThrow();
    var source = Files.writeString(data.resolve("SubmitXt.java"), snippet("java"));
    var classPath =
        Files.writeString(
            data.resolve("class-path"), "-cp \"" + System.getProperty("java.class.path") + "\"");
    for (var program :
        List.of(
            List.of("node", "--input-type=module", "-e", snippet("javascript"), "submit.mjs"),
            List.of(java, "-XX:TieredStopAtLevel=1", "@" + classPath, source.toString()))) {
      var command = new ArrayList<>(program);
      command.addAll(List.of(user.privateKey(), pingPong));
      var succeeded = succeeds(command.toArray(String[]::new));
      var printed = Files.readString(data.resolve("script.log"));
      assertThat(succeeded).as(printed).isTrue();
      var id = Pattern.compile("0x\\p{XDigit}{64}").matcher(printed).results().findFirst();
      waitFor(XtId.fromHex(id.orElseThrow().group()), INCLUDED);
    }
  }

  private String snippet(String language) throws IOException {
    var page = Files.readString(Path.of("../../docs/apps/submit.md"));
    var found = Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(page).results();
    return found
        .findFirst()
        .orElseThrow()
        .group(1)
        .replace("http://127.0.0.1:8080", devnet.endpoints().console().toString());
  }

  @Test
  void safeAndFinalizedFollowTheSuperblocksOnL1() {
    var first = blockOnA(waitFor(submit(5), FINALIZED));
    await().atMost(LIMIT).ignoreExceptions().until(() -> height("finalized") >= first);
    var l1 = devnet.chains().l1Client();
    l1.call("evm_setIntervalMining", 0);
    try {
      var xt = submit(5);
      var block = blockOnA(waitFor(xt, SETTLED));
      await().atMost(LIMIT).until(() -> height("latest") > block + 2);
      assertThat(height("safe")).isLessThan(block);

      await()
          .atMost(LIMIT)
          .until(() -> l1.call("txpool_status").get("pending").asString().equals("0x1"));
      assertThat(waitFor(xt, SETTLED).status()).isEqualTo(SETTLED);
      devnet.stop("superblock-service");
      try {
        followsL1Alone(block);
      } finally {
        devnet.restart("superblock-service");
      }
      waitFor(xt, FINALIZED);
    } finally {
      l1.call("evm_setIntervalMining", 1);
    }
  }

  /** L1 includes the waiting superblock, drops it in a reorg, and includes it again. */
  private void followsL1Alone(long block) {
    var l1 = devnet.chains().l1Client();
    l1.call("evm_mine");
    await().atMost(LIMIT).until(() -> height("safe") >= block);
    assertThat(height("finalized")).isLessThan(block);
    var sent = l1.call("eth_getBlockByNumber", "latest", false).requiredAt("/transactions/0");
    var raw = l1.call("eth_getRawTransactionByHash", sent);

    l1.call("anvil_reorg", 1, List.of());
    await().atMost(LIMIT).until(() -> height("safe") < block);

    l1.send(Bytes.fromHex(raw.asString()));
    l1.call("anvil_mine", 3);
    await().atMost(LIMIT).until(() -> height("finalized") >= block);
  }

  @ParameterizedTest
  @CsvSource({"sequencer-88888, 3s, ahead", "slot-service, -3s, behind"})
  void aWrongClockEndsNoXtAndDoctorNamesIt(String service, String offset, String direction) {
    devnet.stop(service);
    var wrong =
        devnet
            .plan()
            .service(service)
            .with("spring.main.sources", WrongClock.class.getName())
            .with(WrongClock.AHEAD, offset);
    devnet.services().start(List.of(wrong));
    try {
      waitFor(submit(6), SETTLED);

      // The doctor cannot see a wrong clock in an answer that takes as long as the clock is off.
      await().atMost(LIMIT).untilAsserted(() -> assertDoctorNames(service, direction));
    } finally {
      devnet.stop(service);
      devnet.restart(service);
    }
  }

  private void assertDoctorNames(String service, String direction) {
    var at = devnet.endpoints();
    var said =
        superblock("doctor", "--url=" + at.console(), "--kafka=" + at.kafka(), "--l1=" + at.l1());
    assertThat(said.lines().filter(line -> line.startsWith("BAD  clock")))
        .as(said)
        .singleElement()
        .asString()
        .contains(service, direction);
    assertThat(said).contains("ok   the slots need no alignment");
  }

  @Test
  void aHaltIsSetWithHalfThePublisherDownAndStopsOnlyXts() throws Exception {
    // The rollup's sequencer is away while the xT enters, so it is still there at the halt.
    var request = sign(7);
    devnet.stop("sequencer-88888");
    var waiting = network.console().submit(request);
    devnet.stop("xt-queue-service");
    devnet.stop("block-store-service");
    halt();
    for (var service : List.of("xt-queue-service", "block-store-service")) {
      devnet.restart(service);
    }
    awaitTwoSlotsOfBlocks();
    devnet.restart("sequencer-88888");
    awaitTwoSlotsOfBlocks();

    assertThat(network.console().xts().get(waiting).status()).isEqualTo(QUEUED);
    assertThat(call("eth_sendXTransaction", XtSubmission.of(sign(8))).toString())
        .contains("halted");
    halt("--lift");
    waitFor(waiting, SETTLED);
  }

  private void halt(String... options) throws Exception {
    var key = Files.writeString(data.resolve("owner.key"), Accounts.owner().privateKey());
    var registry = L1Deployment.by(Accounts.owner().address()).registry();
    var line =
        new ArrayList<>(
            List.of(
                "halt",
                "--l1=" + devnet.endpoints().l1(),
                "--registry=" + registry,
                "--key-file=" + key));
    line.addAll(List.of(options));
    assertThat(superblock(line.toArray(String[]::new))).contains("Cross-chain transactions");
  }

  private static String superblock(String... arguments) {
    var out = new StringWriter();
    SuperblockCli.commandLine()
        .setOut(new PrintWriter(out))
        .setErr(new PrintWriter(out))
        .execute(arguments);
    return out.toString();
  }

  private void awaitTwoSlotsOfBlocks() {
    var from = height("latest");
    await().atMost(LIMIT).until(() -> height("latest") >= from + 12);
  }

  private String refusal(Consumer<ObjectNode> spoilSecondLeg) {
    JsonNode xt = ApiJson.MAPPER.valueToTree(XtSubmission.of(sign(4)));
    spoilSecondLeg.accept((ObjectNode) xt.at("/transactions/1"));
    return refusalOf(xt);
  }

  private String refusalOf(Object xt) {
    var error = call("eth_sendXTransaction", xt).required("error");
    assertThat(error.path("code").asInt()).isEqualTo(-32602);
    return error.path("message").asString();
  }

  private XtRequest sign(int user) {
    var demos = new Demos(devnet.endpoints().sequencers(), new SecureRandom());
    return demos.sign(Demo.PINGPONG, Accounts.user(user), A, B);
  }

  private XtId submit(int user) {
    var bytes = MessageCodec.encodeXtRequest(sign(user));
    return XtId.fromHex(
        call("eth_sendXTransaction", bytes.toString()).required("result").asString());
  }

  private XtReport waitFor(XtId xt, StatusName goal) {
    network.console().waitFor(xt, goal, LIMIT);
    return network.reportWithBlocks(xt);
  }

  private static long blockOnA(XtReport report) {
    return requireNonNull(report.blocks()).getFirst().number().value();
  }

  private long height(String tag) {
    return Long.decode(
        call("eth_getBlockByNumber", tag, false).requiredAt("/result/number").asString());
  }

  private JsonNode call(String method, Object... parameters) {
    var request = Map.of("id", 1, "method", method, "params", parameters);
    var answer =
        new RawHttp(rpc(A))
            .withTimeout(Duration.ofSeconds(10))
            .post("", ApiJson.MAPPER.writeValueAsString(request));
    assertThat(answer.status()).as("%s", answer).isEqualTo(200);
    return answer.json();
  }
}
