package network.superblock.gateway;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.reqresp.RequestResult;
import network.superblock.preconfirmation.P2pNode;
import network.superblock.preconfirmation.PreconfirmationSdk;
import network.superblock.preconfirmation.SdkMetrics;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.signature.CommitmentSignatures;
import network.superblock.preconfirmation.signature.SigningDomain;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.PreconfCommitment;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * A gateway on Postgres and a node on rust-libp2p. Each side builds, encodes and signs the same
 * blocks with its own code. The Rust peer ends if it loses its connection or reads a wrong message.
 */
@Timeout(300)
@Tag("nightly")
class RustPeerIT {

  private static final Address SLASHER = Address.fromHex("0x" + "03".repeat(20));
  private static final Hash32 UNKNOWN = Hash32.fromHex("0x" + "ee".repeat(32));
  private static final int REQUEST_LIMIT = 8;

  private final List<SignedCommitment> blocks = new ArrayList<>();
  private final List<RawTxList> lists = new ArrayList<>();
  @TempDir private Path directory;

  @AutoClose
  @SuppressWarnings("NullAway.Init")
  private RustPeer rust;

  @AutoClose
  @SuppressWarnings("NullAway.Init")
  private ConfigurableApplicationContext gateway;

  @BeforeAll
  @Timeout(value = 20, unit = MINUTES)
  static void build() throws IOException, InterruptedException {
    RustPeer.build();
  }

  /** The Rust peer sends data before negotiation ends, on its connection and on every stream. */
  @Test
  void aRustPeerDialsGossipsAndAsks() throws IOException {
    rust = new RustPeer("V1Lazy");
    gateway = startGateway(List.of());
    rust.run("dial " + node().host().addresses().getFirst());
    awaitMeeting();

    gossipsBothWays(100);
    gossipsBothWays(RawTxList.MAX_TXLIST);

    rust.run("ask Commitments 2 2");
    rust.awaitEvent("response " + List.of(describe(blocks.get(1)), describe(blocks.get(2))));
    rust.run("ask Commitments 5 256");
    rust.awaitEvent("response []");
    rust.run("ask TxList " + lists.getLast().hash());
    rust.awaitEvent("response " + describe(lists.getLast()));
    rust.run("ask TxList " + UNKNOWN);
    rust.awaitEvent("response list " + UNKNOWN + " of 0 bytes");

    for (var i = 0; i <= REQUEST_LIMIT; i++) {
      rust.run("ask Head");
    }
    rust.awaitEvents(REQUEST_LIMIT + 1, "response head 4 until " + Promises.WINDOW);
    gossipsBothWays(100);
  }

  /** The gateway needs more lists than the Rust peer serves in one window. */
  @Test
  void aGatewayDialsAndCatchesUpWithinTheRustPeersLimit() throws IOException {
    rust = new RustPeer("V1");
    for (var i = 0; i <= REQUEST_LIMIT; i++) {
      signInRust(100);
    }
    signInRust(RawTxList.MAX_TXLIST);
    gateway = startGateway(List.of(rust.awaitEvent("listening")));
    awaitMeeting();

    awaitEverythingStored();
    assertThat(rust.awaitEvents(lists.size(), "served TxList")).hasSameSizeAs(lists);
    assertThat(rust.events("dropped")).isEmpty();
    var peer = node().peers().getFirst().id();
    assertThat(sdk().requestHead(peer).join())
        .isEqualTo(PreconfHead.of(blocks.getLast().preconfirmation()));
    var page = new CommitmentsRequest(UInt256.of(3), 2);
    assertThat(sdk().requestCommitments(peer, page).join().commitments())
        .isEqualTo(blocks.subList(2, 4));
    assertThatThrownBy(sdk().requestTxList(peer, UNKNOWN)::join)
        .hasCauseInstanceOf(SdkException.MissingData.class);

    // The host does not rate-limit its requests, so these meet the limit.
    var protocol = sdk().config().protocols().commitments();
    var unpaced =
        Stream.generate(() -> node().host().request(peer, protocol, page.encode()))
            .limit(REQUEST_LIMIT + 1)
            .toList();
    assertThat(unpaced.stream().map(result -> result.toCompletableFuture().join()))
        .filteredOn(RequestResult.Failed.class::isInstance)
        .extracting(result -> ((RequestResult.Failed) result).reason())
        .containsOnly(RequestResult.RequestFailure.DROPPED);
    rust.awaitEvent("dropped Commitments");
    gossipsBothWays(100);
  }

  private void awaitMeeting() {
    rust.awaitEvent("identified " + node().host().peerId() + " preconf-p2p/0.1");
    rust.awaitEvent("pinged true");
    eventually("identify", () -> node().peers().getFirst().agent().isPresent());
    var peer = node().peers().getFirst();
    assertThat(peer.agent().orElseThrow()).startsWith("rust-libp2p");
    assertThat(node().host().ping(peer.id()).toCompletableFuture().join()).isPositive();
    var protocols = sdk().config().protocols();
    for (var topic : List.of(protocols.commitmentTopic(), protocols.txListTopic())) {
      rust.awaitEvent("subscribed " + topic);
      eventually(
          "the mesh of " + topic,
          () -> {
            var mesh = node().host().gossip().stats().toCompletableFuture().join().mesh();
            return mesh.containsKey(topic) && mesh.get(topic).contains(peer.id());
          });
    }
  }

  /** The Rust peer publishes a block with its list, and the gateway publishes the next one. */
  private void gossipsBothWays(int listSize) {
    var before = validGossip();
    signInRust(listSize);
    rust.run("publish");
    eventually("both messages", () -> validGossip() == before + 2);
    awaitEverythingStored();

    signInJava(listSize);
    assertThat(sdk().publish(blocks.getLast(), lists.getLast()).join().peers()).isOne();
    rust.awaitEvent("gossip " + describe(lists.getLast()));
    rust.awaitEvent("gossip " + describe(blocks.getLast()));
    assertThat(node().peers().getFirst().conduct()).as("the peer's conduct").isNotNegative();
  }

  /**
   * Counts the messages that passed the checks. The storage cannot show them, because catch-up
   * fills it too. If catch-up was first, a message counts as a cache hit.
   */
  private long validGossip() {
    var meters = gateway.getBean(MeterRegistry.class);
    return Stream.of(
            meters.find(SdkMetrics.GOSSIP_RECEIVED).tag("outcome", "valid"),
            meters.find(SdkMetrics.CACHE_HITS))
        .flatMap(search -> search.counters().stream())
        .mapToLong(counter -> (long) counter.count())
        .sum();
  }

  private void awaitEverythingStored() {
    var storage = sdk().storage();
    eventually("the head", () -> sdk().head().blockNumber().saturated() == blocks.size());
    assertThat(storage.commitments(UInt256.ZERO, 100))
        .extracting(KnownCommitment::signed)
        .isEqualTo(blocks);
    for (var list : lists) {
      eventually(
          describe(list), () -> storage.txList(list.hash()).equals(Optional.of(list.txList())));
    }
  }

  private void signInRust(int listSize) {
    signInJava(listSize);
    rust.run("sign " + listSize);
    rust.awaitEvent("signed " + blocks.size());
  }

  /** Builds the block that {@code sign_next_block} in main.rs builds. */
  private void signInJava(int listSize) {
    var number = blocks.size() + 1;
    var bytes = new byte[listSize];
    for (var i = 0; i < listSize; i++) {
      bytes[i] = (byte) ((i + number) % 251);
    }
    lists.add(RawTxList.of(ByteString.copyFrom(bytes)));
    var parent =
        blocks.isEmpty()
            ? Hash32.fromHex("0x" + "07".repeat(32))
            : blocks.getLast().preconfirmation().hash();
    var block =
        new Preconfirmation(
            false,
            UInt256.of(number),
            UInt256.of(1000L + number),
            UInt256.of(30_000_000),
            Address.fromHex("0x" + "01".repeat(20)),
            UInt256.of(500),
            lists.getLast().hash(),
            parent,
            UInt256.of(Promises.WINDOW),
            Address.fromHex("0x" + "02".repeat(20)),
            UInt256.of(600));
    var signatures = new CommitmentSignatures(SigningDomain.DEFAULT);
    blocks.add(signatures.sign(new PreconfCommitment(block, SLASHER), Promises.KEY));
  }

  private static String describe(SignedCommitment signed) {
    var block = signed.preconfirmation();
    var signer = Promises.KEY.address().toString().toLowerCase(Locale.ROOT);
    return "block %d %s by %s".formatted(block.blockNumber().saturated(), block.hash(), signer);
  }

  private static String describe(RawTxList list) {
    return "list %s of %d bytes".formatted(list.hash(), list.txList().size());
  }

  private ConfigurableApplicationContext startGateway(List<String> peers) {
    var database = SharedPostgres.databaseOf(RustPeerIT.class);
    var settings = GatewaySettings.of(database, directory.resolve("gateway.key"), peers);
    settings.put("gateway.chains[0].slasher", SLASHER.toString());
    var context =
        ServiceApplication.start(GatewayApplication.class, GatewayApplication.NAME, settings);
    eventually("the node", () -> !context.getBean(GatewayNode.class).chains().isEmpty());
    return context;
  }

  private P2pNode node() {
    return gateway.getBean(GatewayNode.class).node().orElseThrow();
  }

  private PreconfirmationSdk sdk() {
    var chains = gateway.getBean(GatewayNode.class).chains();
    return Objects.requireNonNull(chains.get(GatewaySettings.CHAIN));
  }

  private static void eventually(String what, BooleanSupplier condition) {
    await(what)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(50))
        .atMost(Duration.ofSeconds(60))
        .until(condition::getAsBoolean);
  }
}
