package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.TestClient.ALICE;
import static network.superblock.clients.execution.TestClient.CHAIN;
import static network.superblock.clients.execution.TestClient.PAUPER;
import static network.superblock.clients.execution.opstack.OpClientTest.assertRefused;
import static network.superblock.clients.execution.opstack.OpClientTest.built;
import static network.superblock.clients.execution.opstack.OpClientTest.signedIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import network.superblock.clients.execution.BuildResult.Cause;
import network.superblock.clients.execution.TestClient;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.clients.execution.geth.EngineToken;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.jsonrpc.JsonRpcClient;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A stand-in in front of a real op-geth shows the traps that op-reth's source code has. */
@Tag("acceptance")
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OpRethTest {

  private static final Duration PATIENCE = Duration.ofMinutes(1);

  @AutoClose private final TestOpNode node = TestOpNode.start(CHAIN.value());
  private final OpClient client = node.client();
  private final TestClient users = new TestClient(client, node.chain().client().node(), () -> {});

  @Test
  void noticesATransactionThatOpRethHasLeftOut() {
    var reth = through(new RethStandIn());
    var attributes = node.plan();
    var good = pay(ALICE);

    assertRefused(reth.build(attributes, List.of(pay(PAUPER), good)), Cause.INVALID, PAUPER);
    assertRefused(reth.build(attributes, List.of(good, pay(PAUPER))), Cause.INVALID, PAUPER);
    assertThat(signedIn(built(reth.build(attributes, List.of(), List.of(pay(PAUPER), good)))))
        .containsExactly(good);
  }

  @Test
  void usesTheVersionThatOpNodeUsesAndFindsItAfterARestart() {
    var attributes = node.plan();
    var told = new RethStandIn();
    var following = through(told);
    following.follow("engine_getPayloadV5");
    var restarted = new RethStandIn();
    var guessing = through(restarted);

    for (var each : List.of(following, guessing, guessing)) {
      built(each.build(attributes, List.of()));
    }

    assertThat(told.methods).doesNotContain("engine_getPayloadV4");
    assertThat(restarted.methods).containsOnlyOnce("engine_getPayloadV4");
  }

  @Test
  void namesTheFlagThatAClientWithoutProofsNeeds() {
    var attributes = node.plan();

    assertThatThrownBy(() -> through(new RethStandIn()).blockStart(client.head(), attributes))
        .isInstanceOf(WrongClientException.class)
        .hasMessageContaining("--rpc.eth-proof-window");
  }

  private OpClient through(RethStandIn reth) {
    var geth = node.chain().client();
    var token = EngineToken.of(geth.jwtSecret(), InstantSource.system());
    var engine =
        new JsonRpcClient(geth.engine(), PATIENCE, 64 << 20, TestNodes.guard(), token, reth);
    return new OpClient(engine, TestNodes.client(geth.node().rpc(), reth, PATIENCE), CHAIN);
  }

  private Bytes pay(SigningKey from) {
    return users.pay(from, from.address()).raw();
  }
}
