package network.superblock.acceptance.wallets;

import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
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
import network.superblock.cli.command.Exit;
import network.superblock.contracts.BridgeContract;
import network.superblock.contracts.MailboxContract;
import network.superblock.contracts.RollupDeployment;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;
import network.superblock.testkit.RawHttp;
import org.junit.jupiter.api.Test;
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
  void aRollupsRpcTakesAnXtAsProtobuf() {
    var xt = sign(5);

    var response = call("eth_sendXTransaction", MessageCodec.encodeXtRequest(xt).toString());

    assertThat(response.required("result").asString()).isEqualTo(xt.id().toString());
    waitFor(xt.id(), INCLUDED);
  }

  @Test
  void theHandbooksExamplesWorkAsWritten() throws Exception {
    var user = Accounts.user(10);
    var bridge = BridgeContract.address(MailboxContract.address(Accounts.owner().address()));
    var calldata = BridgeContract.send(B, Address.ZERO, BigInteger.valueOf(1000), user.address());
    var calls =
        snippet("sh")
            .replaceAll("(?s).*<<EOF\n(.*)\nEOF\n.*", "$1")
            .replace("$ME", user.address().toString())
            .replace("$BRIDGE", bridge.toString())
            .replace("$DATA", calldata.toString());
    assertThat(send(Exit.OK, user, calls)).contains("blocks");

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

  private String refusal(Consumer<ObjectNode> breakSecondLeg) {
    JsonNode xt = ApiJson.MAPPER.valueToTree(XtSubmission.of(sign(4)));
    breakSecondLeg.accept((ObjectNode) xt.at("/transactions/1"));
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

  private XtReport waitFor(XtId xt, StatusName goal) {
    network.console().waitFor(xt, goal, LIMIT);
    return network.reportWithBlocks(xt);
  }

  private JsonNode call(String method, Object... parameters) {
    var request = Map.of("id", 1, "method", method, "params", parameters);
    var response =
        new RawHttp(rpc(A))
            .withTimeout(Duration.ofSeconds(10))
            .post("", ApiJson.MAPPER.writeValueAsString(request));
    assertThat(response.status()).as("%s", response).isEqualTo(200);
    return response.json();
  }
}
