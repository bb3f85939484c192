package network.superblock.clients.l1;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.clients.jsonrpc.TestNodes;
import network.superblock.contracts.PublisherKey;
import network.superblock.contracts.PublisherRole;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.RegistryContract;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.message.settlement.Ledger;
import network.superblock.protocol.message.slot.InputOffsets;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.service.clock.ManualClock;
import network.superblock.service.clock.WallClock;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.testkit.LaggingBalancer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(180)
@Tag("acceptance")
class RegistryReaderIT {

  private static final ChainId A = new ChainId(77777);
  private static final Sender SEQUENCER = new Sender.Sequencer(A);
  private static final Sender SLOTS = new Sender.Publisher(Role.SLOT_SERVICE, "a");

  @TempDir Path directory;

  private EthereumNode node;
  private L1Chain chain;
  private L1Client l1;
  private final ManualClock clock = new ManualClock(new WallClock().instant());

  @BeforeEach
  void start() {
    node = EthereumNode.start(NodeOptions.l2(1).keptIn(directory));
    chain = new L1Chain(node);
    l1 = new L1Client(TestNodes.client(node.rpc()));
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void seesOnlyWhatIsFinal() {
    var reader = reader();
    assertThatThrownBy(reader::finalized).isInstanceOf(UnavailableException.class);
    chain.own(RegistryContract.register(rollup(1, address(1), true)));
    reader.probe();
    assertThat(reader.finalized().rollups()).isEmpty();
    chain.mine(2);
    reader.probe();
    assertThat(reader.finalized().rollups()).containsOnlyKeys(A);
    assertThat(l1.block(reader.finalized().at().number())).isEqualTo(reader.finalized().at());
    assertThat(reader.finalized().rollup(A)).contains(rollup(1, address(1), true));
    assertThat(reader.finalized().mustBeVerified(A)).as("without a waiver").isTrue();
  }

  @Test
  void takesTheMailboxsCodeFromTheRegistryAndNotFromThisBuild() {
    var ofAnotherCompiler = Hash32.fromHex("c0".repeat(32));
    var reader =
        reader(1, chain.deploy(RegistryContract.creation(L1Chain.OWNER, ofAnotherCompiler)));
    chain.mine(2);

    reader.probe();

    assertThat(reader.finalized().mailboxCode()).contains(ofAnotherCompiler);
  }

  @Test
  void neverKnowsWhatAReorgTakesAwayBeforeItIsFinal() {
    var reader = reader();
    chain.own(RegistryContract.register(rollup(1, address(1), true)));
    chain.mine(1);
    reader.probe();
    chain.reorg(2);
    chain.mine(3);
    reader.probe();
    assertThat(reader.finalized().at().number()).isGreaterThan(2);
    assertThat(reader.finalized().rollups()).isEmpty();
  }

  @Test
  void missesNoChangeWhenALaggingNodeIsAsked() throws Exception {
    chain.mine(3);
    try (var balancer = new LaggingBalancer(node.rpc(), 1)) {
      l1 = new L1Client(TestNodes.client(balancer.url()));
      var reader = reader();
      chain.own(RegistryContract.register(rollup(1, address(1), true)));
      chain.mine(2);

      balancer.lagFor(request -> request.contains("eth_call"));
      assertThatThrownBy(reader::probe).hasMessageContaining("is behind");
      balancer.lagFor(_ -> false);
      reader.probe();

      assertThat(reader.finalized().rollups()).containsOnlyKeys(A);
    }
  }

  @Test
  void knowsTheRegistryAtEveryFinalBlock() {
    chain.own(RegistryContract.register(rollup(5, address(1), true)));
    var registered = l1.latestBlock();
    chain.own(RegistryContract.setKeys(A, address(2), address(8)));
    var updated = l1.latestBlock();
    chain.own(RegistryContract.deactivate(A));
    var deactivated = l1.latestBlock();
    chain.mine(2);
    var reader = reader();
    reader.probe();
    assertThat(reader.at(new L1BlockRef(1, Hash32.ZERO)).rollups()).isEmpty();
    assertThat(reader.at(registered).activeIn(new Slot(4))).isEmpty();
    assertThat(reader.at(registered).activeIn(new Slot(5))).containsOnlyKeys(A);
    assertThat(reader.at(registered).rollup(A)).contains(rollup(5, address(1), true));
    assertThat(reader.at(updated).rollup(A)).contains(rollup(5, address(2), true));
    assertThat(reader.at(deactivated).activeIn(new Slot(9))).isEmpty();
    assertThat(reader.finalized().rollup(A)).contains(rollup(5, address(2), false));
  }

  @Test
  void aLeavingRollupKeepsItsKeyWhileSlotsNameIt() {
    var rollup = rollup(1, address(1), true);
    chain.own(RegistryContract.register(rollup));
    chain.own(RegistryContract.deactivate(A));
    var deactivated = l1.latestBlock();
    chain.mine(2);
    var reader = reader();
    reader.probe();

    var sequencer = new Sender.Sequencer(A);
    assertThat(reader.in(slot(deactivated, Map.of(A, rollup.anchor()))).keysOf(sequencer))
        .containsExactly(address(1));
    assertThat(reader.in(slot(deactivated, Map.of())).keysOf(sequencer)).isEmpty();
  }

  private static SlotOpening slot(L1BlockRef l1Block, Map<ChainId, BlockRef> heads) {
    return new SlotOpening(
        new Slot(2),
        SlotOpening.VERSION,
        new TreeMap<>(heads),
        l1Block,
        InputOffsets.NONE,
        Ledger.genesis(Hash32.ZERO));
  }

  @Test
  void givesTheKeysFromABlockOn() {
    chain.own(RegistryContract.register(rollup(1, address(1), true)));
    chain.own(RegistryContract.addPublisherKey(key(3)));
    var before = l1.latestBlock();
    chain.own(RegistryContract.setKeys(A, address(2), address(8)));
    chain.own(RegistryContract.addPublisherKey(key(4)));
    chain.own(RegistryContract.removePublisherKey(key(3)));
    var after = l1.latestBlock();
    chain.mine(2);
    var reader = reader();
    reader.probe();
    assertThat(reader.since(before.number()).keysOf(SEQUENCER))
        .containsExactlyInAnyOrder(address(1), address(2));
    assertThat(reader.since(before.number()).keysOf(SLOTS))
        .containsExactlyInAnyOrder(address(3), address(4));
    assertThat(reader.since(after.number()).keysOf(SEQUENCER)).containsExactly(address(2));
    assertThat(reader.since(after.number()).keysOf(SLOTS)).containsExactly(address(4));
    assertThat(reader.since(Long.MAX_VALUE).keysOf(SLOTS)).containsExactly(address(4));
    assertThat(reader.since(0).keysOf(new Sender.Sequencer(new ChainId(5)))).isEmpty();
  }

  @Test
  void looksAgainForAKeyThatIsNotKnownButNotAtEveryOne() {
    chain.mine(3);
    var reader = reader();
    reader.probe();
    var keys = reader.since(Long.MAX_VALUE);
    reader.refresh();
    chain.own(RegistryContract.addPublisherKey(key(3)));
    chain.mine(2);
    reader.refresh();
    assertThat(keys.keysOf(SLOTS)).isEmpty();
    clock.advance(Duration.ofSeconds(1));
    reader.refresh();
    assertThat(keys.keysOf(SLOTS)).isEqualTo(Set.of(address(3)));
  }

  @Test
  void isReadAgainAfterTheNodeWasKilled() {
    chain.own(RegistryContract.register(rollup(1, address(1), true)));
    chain.mine(3);
    var reader = reader();
    reader.probe();
    var before = reader.finalized();
    node.stop();
    assertThatThrownBy(reader::probe).isInstanceOf(UnavailableException.class);
    for (var i = 0; i < 2; i++) {
      assertThatThrownBy(reader::refresh)
          .as("whether it asks or not")
          .isInstanceOf(UnavailableException.class);
    }
    assertThat(reader.finalized()).isEqualTo(before);
    node.start();
    var again = reader();
    // The circuit breaker leaves the node alone for a while.
    await().forever().ignoreException(UnavailableException.class).untilAsserted(again::open);
    assertThat(again.finalized()).isEqualTo(before);
  }

  @Test
  void opensOnlyAFilledRegistryOnTheRightChain() {
    chain.mine(2);
    assertThatThrownBy(reader(5, chain.registry())::open)
        .hasMessageContaining("runs chain 1, not 5");
    assertThatThrownBy(reader(1, address(7))::open).hasMessageContaining("has no contract at");
    var reader = reader();
    assertThatThrownBy(reader::open).hasMessageContaining("the registry is empty");

    chain.own(RegistryContract.addPublisherKey(key(3)));
    chain.mine(2);
    reader.open();
    assertThat(reader.finalized().keysOf(PublisherRole.SLOT_SERVICE)).containsExactly(address(3));
  }

  private RegistryReader reader() {
    return reader(1, chain.registry());
  }

  private RegistryReader reader(long chainId, Address registry) {
    return new RegistryReader(
        l1,
        new L1Properties(
            List.of(node.rpc()),
            chainId,
            registry,
            null,
            0,
            Duration.ofSeconds(1),
            Duration.ofSeconds(5),
            10_000),
        clock);
  }

  private static RegisteredRollup rollup(long startingSlot, Address sequencer, boolean active) {
    return new RegisteredRollup(
        A,
        RollupKind.STANDALONE,
        L1Chain.OWNER,
        new BlockRef(new BlockNumber(0), Hash32.fromHex("0x" + "11".repeat(32))),
        sequencer,
        address(8),
        address(9),
        "http://127.0.0.1:1",
        new Slot(startingSlot),
        active);
  }

  private static PublisherKey key(int n) {
    return new PublisherKey(PublisherRole.SLOT_SERVICE, address(n));
  }

  private static Address address(int n) {
    var bytes = new byte[20];
    bytes[19] = (byte) n;
    return Address.of(bytes);
  }
}
