package network.superblock.gateway;

import static network.superblock.gateway.BridgedGateways.until;
import static network.superblock.gateway.GatewaySettings.CHAIN;
import static network.superblock.testkit.ProblemAssertions.ifFound;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.superblock.api.gateway.CommitmentView;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.libp2p.interop.JsPeer;
import network.superblock.libp2p.peer.IdentityFile;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.libp2p.peer.Sha256;
import network.superblock.libp2p.wire.TestBytes;
import network.superblock.preconfirmation.api.ChainProtocols;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.TxListRequest;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.node.BooleanNode;

/**
 * Two gateways on Postgres and three js-libp2p peers between them, in this form:
 *
 * <pre>
 * left -- steady gateway -- middle -- killed gateway -- right
 *                       \____________/
 * </pre>
 */
@Timeout(300)
@Tag("nightly")
class KilledGatewayIT {

  private static final ChainProtocols PROTOCOLS =
      SdkConfig.forChain(CHAIN, Promises.SLASHER).protocols();
  private static final List<SignedCommitment> BLOCKS = Promises.chain(8);

  private final List<AutoCloseable> open = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() throws Exception {
    for (var part : open.reversed()) {
      part.close();
    }
  }

  @Test
  void theKilledGatewayCatchesUpFromTheOthersWithoutGaps() throws IOException {
    var left = peer();
    var middle = peer();
    var right = peer();
    var steady = steadyGateway(left, middle);
    var database = SharedPostgres.databaseOf(KilledGatewayIT.class);
    var identity = directory.resolve("killed.key");
    var id = IdentityFile.loadOrCreate(identity).peerId();
    var settings =
        GatewaySettings.of(database, identity, List.of(address(steady), text(middle), text(right)));
    var log = Path.of("target", "killed-gateway.log");
    var killed = open(KillableGateway.start(settings, log));
    var steadyClient = RunningService.of(steady).client();
    until("a response, see " + log, () -> headOf(killed.client()) == 0);
    for (var peer : List.of(middle, right)) {
      until("a mesh", () -> hasInMeshes(peer, id));
    }
    until("the gateways' mesh", () -> hasInMeshes(steady, id));
    // A list that catch-up fetches before gossip brings it is not forwarded.
    until("the end of its catch-up", () -> isSynced(killed.client()));

    says(steadyClient, 1);
    for (var peer : List.of(left, middle, right)) {
      heardBy(peer, 1);
    }
    says(left, 2);
    until("block 2 at both", () -> headOf(steadyClient) == 2 && headOf(killed.client()) == 2);
    for (var peer : List.of(middle, right)) {
      heardBy(peer, 2);
    }
    says(killed.client(), 3);
    until("block 3", () -> headOf(steadyClient) == 3);
    heardBy(left, 3);
    says(right, 4);
    until("block 4", () -> headOf(steadyClient) == 4);
    heardBy(left, 4);

    killed.kill();
    for (var number : List.of(5, 6)) {
      says(steadyClient, number);
      heardBy(left, number);
    }
    // Its list is nowhere but with the peer in the middle, who responds like a Rust node.
    publish(left, PROTOCOLS.commitmentTopic(), block(7).encode());
    until("block 7", () -> headOf(steadyClient) == 7);
    var list = Promises.list(6);
    var ask = TestBytes.hex(new TxListRequest(list.hash()).encode());
    responds(middle, PROTOCOLS.txList().name(), Map.of(ask, TestBytes.hex(list.encode())));
    var head = PreconfHead.of(block(7).preconfirmation());
    responds(middle, PROTOCOLS.head().name(), TestBytes.hex(head.encode()));

    var restarted = open(KillableGateway.start(settings, log));
    until("block 7 at the restarted one", () -> headOf(restarted.client()) == 7);
    for (var client : List.of(restarted.client(), steadyClient)) {
      for (var i = 0; i < 7; i++) {
        var hash = Promises.list(i).hash();
        until("list " + i, () -> ifFound(() -> client.gateway().txList(CHAIN, hash)).isPresent());
      }
      assertThat(commitmentsOf(client)).isEqualTo(encoded(7));
    }

    // It is known under the identity that it had before.
    until("the last one's mesh", () -> hasInMeshes(right, id));
    until("the gateways' new mesh", () -> hasInMeshes(steady, id));
    says(right, 8);
    until("live again", () -> headOf(restarted.client()) == 8 && headOf(steadyClient) == 8);
    heardBy(left, 8);
    assertThat(commitmentsOf(restarted.client())).isEqualTo(encoded(8));
  }

  private JsPeer peer() {
    var topics = List.of(PROTOCOLS.commitmentTopic(), PROTOCOLS.txListTopic());
    return open(JsPeer.start(Map.of("topics", topics)));
  }

  private ConfigurableApplicationContext steadyGateway(JsPeer... peers) {
    var settings =
        GatewaySettings.of(
            SharedPostgres.databaseOf(KilledGatewayIT.class),
            directory.resolve("steady.key"),
            List.of(peers).stream().map(KilledGatewayIT::text).toList());
    var context =
        open(ServiceApplication.start(GatewayApplication.class, GatewayApplication.NAME, settings));
    until("the node", () -> !context.getBean(GatewayNode.class).chains().isEmpty());
    var id = BridgedGateways.node(context).node().orElseThrow().host().peerId();
    for (var peer : peers) {
      until("a mesh", () -> hasInMeshes(peer, id));
    }
    return context;
  }

  private static boolean hasInMeshes(JsPeer peer, PeerId other) {
    return peer.hasInMesh(PROTOCOLS.commitmentTopic(), other)
        && peer.hasInMesh(PROTOCOLS.txListTopic(), other);
  }

  private static boolean hasInMeshes(ConfigurableApplicationContext gateway, PeerId other) {
    var host = BridgedGateways.node(gateway).node().orElseThrow().host();
    var mesh = host.gossip().stats().toCompletableFuture().join().mesh();
    return mesh.size() == 2 && mesh.values().stream().allMatch(all -> all.contains(other));
  }

  private static boolean isSynced(SuperblockClient client) {
    return BooleanNode.TRUE.equals(
        client.actuator().health("preconfirmation").details().get("synced"));
  }

  /** Returns the highest block, or -1 while nobody responds or the chain is not yet carried. */
  private static long headOf(SuperblockClient client) {
    try {
      return client.gateway().head(CHAIN).blockNumber().longValueExact();
    } catch (ApiException.Unreachable | ApiException.Refused _) {
      return -1;
    }
  }

  private static List<String> commitmentsOf(SuperblockClient client) {
    return client.gateway().commitments(CHAIN, 0, 100, null).items().stream()
        .map(CommitmentView::signed)
        .toList();
  }

  private static void says(SuperblockClient client, int number) {
    client.gateway().publish(CHAIN, Promises.publication(block(number), number - 1));
  }

  private static void says(JsPeer peer, int number) {
    publish(peer, PROTOCOLS.txListTopic(), Promises.list(number - 1).encode());
    publish(peer, PROTOCOLS.commitmentTopic(), block(number).encode());
  }

  private static void publish(JsPeer peer, String topic, ByteString data) {
    peer.run("publish", Map.of("topic", topic, "hex", TestBytes.hex(data)));
  }

  private static void responds(JsPeer peer, String protocol, Object with) {
    peer.run("respond", Map.of("protocol", protocol, "with", with));
  }

  private static void heardBy(JsPeer peer, int number) {
    for (var data : List.of(Promises.list(number - 1).encode(), block(number).encode())) {
      var digest = HexFormat.of().formatHex(Sha256.of(data.toByteArray()));
      peer.await("message", event -> event.get("digest").asString().equals(digest));
    }
  }

  private static List<String> encoded(int blocks) {
    return IntStream.rangeClosed(1, blocks)
        .mapToObj(number -> Promises.hex(block(number)))
        .toList();
  }

  private static SignedCommitment block(int number) {
    return BLOCKS.get(number - 1);
  }

  private static String address(ConfigurableApplicationContext gateway) {
    return BridgedGateways.address(gateway);
  }

  private static String text(JsPeer peer) {
    return peer.address().toString();
  }

  private <T extends AutoCloseable> T open(T part) {
    open.add(part);
    return part;
  }
}
