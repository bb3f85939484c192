package network.superblock.devnet.infrastructure;

import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.RegisteredRollup;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.Ports.Use;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.DevReserve;
import network.superblock.devnet.setup.GenesisState;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Genesis;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.GethL1;
import network.superblock.embedded.ethereum.GethOptions;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.embedded.opstack.OpChain;
import network.superblock.embedded.opstack.OpChainOptions;
import network.superblock.embedded.opstack.OpPrograms;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.RollupKind;

/** Runs L1 and the rollups' execution clients, with the network's contracts on them. */
public final class Chains {
  public static final long L1_CHAIN = 1337;

  /** The file from which a restarted OP Stack sequencer learns if it stopped during an xT. */
  public static final String NOTE_FILE = "restart-note";

  /**
   * A devnet rollup's execution clients.
   *
   * @param builder the geth that builds the rollup's blocks; empty if the rollup runs on anvil
   * @param verifier a second client that re-executes the blocks
   */
  public record RollupNode(
      Rollup rollup, EthereumNode node, Optional<Geth> builder, Optional<Geth> verifier) {}

  private final Path data;
  private final NetworkFacts facts;
  private final Ports ports;
  private final int l1Confs;
  private final ShutdownSequence shutdown;
  private final Map<Rollup, OpChain> opChains = new ConcurrentHashMap<>();
  private final Optional<GethL1> gethL1;
  private final EthereumNode l1;
  private final List<RollupNode> rollups;
  private final List<DevReserve> reserves;

  /** Starts L1 and the rollups, deploying contracts and registering rollups where needed. */
  Chains(
      Path data,
      NetworkFacts facts,
      Ports ports,
      NodeOptions l1Options,
      Optional<Instant> glamsterdam,
      int l1Confs,
      ShutdownSequence shutdown) {
    this.data = data;
    this.facts = facts;
    this.ports = ports;
    this.l1Confs = l1Confs;
    this.shutdown = shutdown;
    var options = l1Options.keptIn(data.resolve("l1")).on(ports.of(Use.L1));
    this.gethL1 = glamsterdam.map(fork -> shutdown.start("L1", () -> GethL1.start(options, fork)));
    this.l1 =
        gethL1
            .map(GethL1::node)
            .orElseGet(() -> shutdown.start("L1", () -> EthereumNode.start(options)));
    this.rollups = facts.rollups().stream().map(this::startRollup).toList();
    this.reserves =
        rollups.stream()
            .map(on -> DevReserve.on(new NodeClient(on.node().rpc()), on.rollup(), facts.chains()))
            .flatMap(List::stream)
            .toList();
    var client = l1Client();
    ChainSetup.prepareL1(client, facts.genesisHash(), new NetworkId(facts.id()));
    var verified =
        rollups.stream().filter(on -> on.verifier().isPresent()).map(on -> on.rollup().chain());
    ChainSetup.register(
        client, rollups.stream().map(this::registration).toList(), verified.collect(toSet()));
  }

  public EthereumNode l1() {
    return l1;
  }

  /** Returns the controls of an L1 on geth. Throws if L1 runs on anvil. */
  public GethL1 gethL1() {
    return gethL1.orElseThrow();
  }

  public NodeClient l1Client() {
    return new NodeClient(l1.rpc());
  }

  /** Returns the rollups that the network started with. */
  public List<RollupNode> rollups() {
    return rollups;
  }

  /** Returns the reserves that the network lists. A saved network may have yet to gain some. */
  public List<DevReserve> reserves() {
    return reserves;
  }

  /** Returns a started rollup's OP Stack processes, or empty for a standalone rollup. */
  public Optional<OpChain> opChain(Rollup rollup) {
    return Optional.ofNullable(opChains.get(rollup));
  }

  /** Starts a rollup's execution clients, with the contracts in genesis. Does not register it. */
  public RollupNode startRollup(Rollup rollup) {
    var genesis = Genesis.of(rollup.chain().value()).at(facts.rollupGenesis());
    return switch (facts.clientOf(rollup)) {
      case ANVIL -> startAnvil(rollup, genesis);
      case GETH -> startGeths(rollup, genesis);
      case OP_STACK ->
          startOpRollup(
              rollup,
              OpChainOptions.of(genesis.chainId()).with(GenesisState.of(rollup, facts.chains())));
    };
  }

  private RollupNode startAnvil(Rollup rollup, Genesis genesis) {
    var name = "rollup-" + rollup.chain();
    var options = NodeOptions.l2(genesis.chainId()).from(genesis).on(ports.of(Use.NODE, rollup));
    var node = shutdown.start(name, () -> EthereumNode.start(options.keptIn(data.resolve(name))));
    var client = new NodeClient(node.rpc());
    ChainSetup.prepareRollup(client, rollup, facts.chains(), data.resolve(name, "state.json"));
    return new RollupNode(rollup, node, Optional.empty(), Optional.empty());
  }

  private RollupNode startGeths(Rollup rollup, Genesis genesis) {
    var options = GethOptions.of(genesis).with(GenesisState.of(rollup, facts.chains()));
    var builder = startGeth("rollup-", rollup, options, Use.NODE, Use.ENGINE);
    var verifier = startGeth("verifier-", rollup, options, Use.VERIFIER, Use.VERIFIER_ENGINE);
    return new RollupNode(rollup, builder.node(), Optional.of(builder), Optional.of(verifier));
  }

  /** Starts an OP rollup's building and verifying execution clients, but not op-node. */
  public RollupNode startOpRollup(Rollup rollup, OpChainOptions rules) {
    var name = "rollup-" + rollup.chain();
    var options =
        rules
            .l1Confs(l1Confs)
            .keptIn(data.resolve(name))
            .on(ports.of(Use.NODE, rollup), ports.of(Use.ENGINE, rollup));
    var chain = shutdown.add(name, OpChain.start(l1, options));
    opChains.put(rollup, chain);

    var verifier =
        chain.startClient(
            "verifier",
            OpPrograms.ofThisProcess().verifier(),
            ports.of(Use.VERIFIER, rollup),
            ports.of(Use.VERIFIER_ENGINE, rollup));
    var builder = chain.client();
    if (!Files.exists(modeFile(rollup))) {
      ChainCopy.copy(builder, verifier);
    }
    initSequencerFiles(modeFile(rollup), headOf(builder.node()));
    return new RollupNode(rollup, builder.node(), Optional.of(builder), Optional.of(verifier));
  }

  /** Returns the file that stores whether an OP rollup's sequencer takes part in xTs. */
  public Path modeFile(Rollup rollup) {
    return sequencerData(rollup).resolve("mode");
  }

  /** Returns the directory that holds the data of a rollup's sequencer and execution clients. */
  public Path sequencerData(Rollup rollup) {
    return data.resolve("rollup-" + rollup.chain());
  }

  /**
   * Creates a new OP Stack sequencer's state files, unless they exist. They enable xTs and say that
   * none is in progress, so the sequencer can build its first block without waiting.
   */
  static void initSequencerFiles(Path modeFile, BlockRef head) {
    try {
      if (!Files.exists(modeFile)) {
        Files.writeString(modeFile.resolveSibling(NOTE_FILE), "closed " + head.hash() + "\n");
        Files.writeString(modeFile, "on\n");
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + modeFile, e);
    }
  }

  private static BlockRef headOf(EthereumNode node) {
    var client = new NodeClient(node.rpc());
    return client.blockAt(client.height());
  }

  private Geth startGeth(String prefix, Rollup rollup, GethOptions options, Use rpc, Use engine) {
    var name = prefix + rollup.chain();
    var listening = options.on(ports.of(rpc, rollup), ports.of(engine, rollup));
    return shutdown.start(name, () -> Geth.start(listening.keptIn(data.resolve(name))));
  }

  private RegisteredRollup registration(RollupNode on) {
    var endpoint = ports.of(Use.SEQUENCER, on.rollup()).http();

    var kind = opChains.containsKey(on.rollup()) ? RollupKind.OP_STACK : RollupKind.STANDALONE;
    return ChainSetup.registration(on.rollup(), kind, headOf(on.node()), endpoint);
  }
}
