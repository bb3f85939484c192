package network.superblock.embedded.opstack;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.contracts.OpStackContracts;
import network.superblock.contracts.node.NodeClient;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.DataDirectory.LockedDirectory;
import network.superblock.embedded.Polling;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;
import network.superblock.embedded.StartFailedException;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.ethereum.EthereumNode;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.embedded.ethereum.NodeOptions;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.jsonrpc.JsonRpcClient;

/**
 * Runs one OP Stack rollup on an anvil L1. A new chain first produces a few blocks. Then only the
 * execution client keeps running, so that the caller can put a proxy between it and op-node.
 * Closing the chain stops all its processes.
 */
public final class OpChain implements AutoCloseable {
  /** L1's block time must exceed L2's, as the L1 origin advances at most once per L2 block. */
  public static final Duration L1_INTERVAL = Duration.ofSeconds(3);

  private static final String CLIENT = "client";
  private static final long L1_CHAIN = 900;
  private static final int L1_EPOCH = 4;

  /** A new chain's initial blocks: two fork activation blocks and one ordinary block. */
  private static final int HISTORY = 3;

  private static final Duration DERIVATION_TIMEOUT = Duration.ofMinutes(2);

  private final LockedDirectory directory;
  private final OpConfig config;
  private final Deque<SupervisedProcess> parts;
  private final Map<String, ClientPeer> peers = new ConcurrentHashMap<>();
  private final Geth client;
  private final OpNode node;
  private final SupervisedProcess batcher;
  private Optional<Replica> replica = Optional.empty();

  private record Replica(Geth client, OpNode node) {}

  private OpChain(LockedDirectory directory, OpConfig config, Deque<SupervisedProcess> parts)
      throws IOException {
    this.parts = parts;
    this.directory = directory;
    this.config = config;
    var isNew = !Files.exists(config.rollup());
    if (isNew) {
      // Delete the execution client's data, which an interrupted first start may have initialized
      // with a different genesis.
      DataDirectory.delete(directory.resolve(CLIENT));
      config.writeGenesis();
    }
    this.client = startClient(CLIENT, config.options().port, config.options().enginePort);
    if (isNew) {
      config.writeRollup(client.node());
    }
    var role =
        List.of(
            "--sequencer.enabled",
            "--sequencer.l1-confs=" + config.options().l1Confs,
            "--rpc.enable-admin",
            "--p2p.disable");
    this.node = node("node", client.engine(), Port.findFree(), () -> role);
    this.batcher = batcher("batcher", List.of(client), List.of(node));
    passFirstForks();
  }

  private void passFirstForks() {
    var rpc = new NodeClient(client.node().rpc());
    if (rpc.height() >= HISTORY) {
      return;
    }
    node.process().start();
    if (!Polling.until(DERIVATION_TIMEOUT, () -> rpc.height() >= HISTORY)) {
      throw new StartFailedException("op-node makes no blocks; see its log in " + directory.root());
    }
    // Stop sequencing before killing op-node, or the execution client may import another block.
    node.call("admin_stopSequencer");
    node.process().stop();
  }

  /** Starts a temporary L1 for tests. A block is final after eight more, which allows a reorg. */
  public static EthereumNode startL1() {
    return EthereumNode.start(NodeOptions.l1(L1_CHAIN, L1_INTERVAL).withEpochOf(L1_EPOCH));
  }

  /**
   * Creates the chain or continues a saved one, and returns when its client responds.
   *
   * @param l1 an anvil or a {@code GethL1}, which several chains may share; the caller closes it
   * @throws StartFailedException if a program is missing or fails, or a port is in use
   */
  public static OpChain start(EthereumNode l1, OpChainOptions options) {
    var directory = options.data.lock("rollup");
    var parts = new ArrayDeque<SupervisedProcess>();
    try {
      return new OpChain(directory, new OpConfig(directory.root(), options, l1), parts);
    } catch (IOException | RuntimeException e) {
      parts.forEach(SupervisedProcess::close);
      directory.close();
      throw new StartFailedException("rollup " + options.chainId + ": " + e.getMessage(), e);
    }
  }

  public long chainId() {
    return config.options().chainId;
  }

  /** Returns the OP chain's folder, with {@code rollup.json} and each process's data and log. */
  public Path directory() {
    return directory.root();
  }

  /** Returns the sequencer's execution client. */
  public Geth client() {
    return client;
  }

  /** Returns the sequencer's op-node, which is not running until block production starts. */
  public OpNode node() {
    return node;
  }

  /** Returns op-batcher, which is not running until block production starts. */
  public SupervisedProcess batcher() {
    return batcher;
  }

  /** Starts op-node and op-batcher, and so block production. {@code engine} must be up. */
  public void sequence(URI engine) {
    node.pointAt(engine);
    batcher.start();
  }

  /** Returns which execution client the sequencer uses: op-geth or op-reth. */
  public OpClientProgram program() {
    return OpClientProgram.savedIn(directory.resolve(CLIENT)).orElse(config.options().client);
  }

  /** Starts an extra op-geth or op-reth, whichever the sequencer uses, without an op-node. */
  public Geth startClient(String name, Port rpc, Port engine) {
    return startClient(name, program(), rpc, engine);
  }

  /**
   * Starts an extra execution client without an op-node. If its data directory exists, the client
   * that created it (op-geth or op-reth) runs instead of {@code wanted}.
   */
  public Geth startClient(String name, OpClientProgram wanted, Port rpc, Port engine) {
    var program = OpClientProgram.savedIn(directory.resolve(name)).orElse(wanted);
    var data = SupervisedProcess.lock(DataDirectory.kept(directory.resolve(name)), program.label());
    Supplier<Optional<ClientPeer>> peer = () -> Optional.ofNullable(peers.get(name));
    return data.startOn(
        rpc,
        port ->
            engine.startOn(enginePort -> {
              ServerCommand command =
                  switch (program) {
                    case OP_GETH -> new OpGethCommand(config, data, port, enginePort, peer);
                    case OP_RETH -> new OpRethCommand(config, data, port, enginePort, peer);
                  };
              var started = own(new EthereumNode(program.label(), command, data, port, chainId()));
              return new Geth(started, enginePort.http(), config.jwtSecret());
            }));
  }

  /**
   * Starts extra execution clients that are peers of each other and of {@link #client}, which
   * restarts. Returns all of them, that one first.
   */
  public List<Geth> startPeers(List<String> names) {
    peers.putAll(
        ClientPeer.mesh(config, Stream.concat(Stream.of(CLIENT), names.stream()).toList()));
    client.node().stop();
    client.node().start();
    var others = names.stream().map(name -> startClient(name, Port.FREE, Port.FREE));
    return Stream.concat(Stream.of(client), others).toList();
  }

  /** Returns a replica that derives the chain only from L1, starting it on first use. */
  public Geth replica() {
    return startedReplica().client();
  }

  private synchronized Replica startedReplica() {
    if (replica.isEmpty()) {
      var geth = startClient("replica-client", Port.FREE, Port.FREE);
      var reader =
          node("replica-node", geth.engine(), Port.findFree(), () -> List.of("--p2p.disable"));
      reader.process().start();
      replica = Optional.of(new Replica(geth, reader));
    }
    return replica.orElseThrow();
  }

  /**
   * Waits until the {@link #replica} has derived the block's height from L1, and returns true if
   * the hashes match. All earlier blocks then match too.
   *
   * @throws IllegalStateException if the height is not derived within two minutes
   */
  public boolean isDerivedFromL1(BlockRef block) {
    var reader = startedReplica();
    var height = block.number().value();
    if (!Polling.until(
        DERIVATION_TIMEOUT, () -> reader.node().safeHead().number().value() >= height)) {
      throw new IllegalStateException(
          "L1 gives only %s, not %s".formatted(reader.node().safeHead(), block));
    }
    return new NodeClient(reader.client().node().rpc()).blockAt(height).equals(block);
  }

  /** Rewinds the execution client to a block, to simulate the data loss that a kill can cause. */
  public void loseBlocksAfter(long number) throws IOException {
    switch (program()) {
      case OP_GETH -> {
        // A fork choice during debug_setHead can make a deleted block the head, which no kill can
        // do. So op-node sends no call meanwhile, and the restart ends those that are in flight.
        node.process().pause();
        try {
          client.node().stop();
          client.node().start();
          JsonRpcClient.of(client.node().rpc())
              .call("debug_setHead", "0x" + Long.toHexString(number));
        } finally {
          node.process().resume();
        }
      }
      case OP_RETH -> {
        client.node().stop();
        OpRethCommand.unwind(config, directory.resolve(CLIENT), number);
        client.node().start();
      }
    }
  }

  /** Returns the address of the rollup's OptimismPortal on L1. */
  public Address portal() {
    return config.portal();
  }

  /** Sends a user's deposit to L1. The rollup mints {@code value} and calls {@code to} with it. */
  public void deposit(Address to, Wei value, long gasLimit, Bytes input) {
    var _ =
        config.sendToL1(
            config.key("depositor"),
            config.portal(),
            value,
            OpStackContracts.deposit(to, value, gasLimit, input));
  }

  /**
   * Replaces L1's newest blocks with empty ones. anvil forgets their transactions and would leave a
   * gap in each batcher's nonces, so this also empties its mempool and restarts the batchers.
   *
   * @param depth in blocks; it must not reach a final one
   * @param chains all chains that share the L1, each with a running batcher
   */
  public static void reorgL1(int depth, List<OpChain> chains) {
    chains.forEach(chain -> chain.batcher.stop());
    var l1 = JsonRpcClient.of(chains.getFirst().config.l1().rpc());
    l1.callOnce("anvil_reorg", depth, List.of());
    l1.call("anvil_dropAllTransactions");
    chains.forEach(chain -> chain.batcher.start());
  }

  /**
   * Prepares a fault proof from block {@code agreed} to block {@code claimed}. First waits until
   * op-node has derived these blocks from L1.
   */
  public FaultProof faultProof(long agreed, long claimed) {
    if (!Polling.until(DERIVATION_TIMEOUT, () -> node.safeHead().number().value() >= claimed)) {
      throw new IllegalStateException("L1 gives only " + node.safeHead());
    }
    return new FaultProof(config, client, node, agreed, claimed);
  }

  OpConfig config() {
    return config;
  }

  OpNode node(String name, URI engine, Port rpc, Supplier<List<String>> role) {
    var created = new OpNode(config, program(), name, engine, rpc, role);
    own(created.process());
    return created;
  }

  /** Creates an op-batcher process that follows whichever sequencer is active. */
  SupervisedProcess batcher(String name, List<Geth> blocks, List<OpNode> heads) {
    var flags =
        List.of(
            "--l1-eth-rpc=" + config.l1().rpc(),
            "--l2-eth-rpc="
                + blocks.stream().map(it -> it.node().rpc().toString()).collect(joining(",")),
            "--rollup-rpc=" + heads.stream().map(it -> it.rpc().toString()).collect(joining(",")),
            "--private-key=" + config.key("batcher").exportHex(),
            "--data-availability-type=calldata",
            // Post each block as soon as L1 allows, so that it is finalized within seconds.
            "--max-channel-duration=1",
            "--poll-interval=1s",
            "--sub-safety-margin=2",
            "--num-confirmations=1",
            "--txmgr.receipt-query-interval=1s");
    Supplier<List<String>> all =
        () -> Stream.concat(flags.stream(), throttledProxies(blocks, heads)).toList();
    return own(OpService.process(config, name, "op-batcher", Port.findFree(), all));
  }

  /**
   * Returns op-batcher flags that send its throttling requests also to each proxy between an
   * op-node and its execution client.
   */
  private static Stream<String> throttledProxies(List<Geth> clients, List<OpNode> nodes) {
    return nodes.stream()
        .map(OpNode::engine)
        .filter(engine -> clients.stream().noneMatch(it -> it.engine().equals(engine)))
        .map(engine -> "--throttle.additional-endpoints=" + engine);
  }

  synchronized <T extends SupervisedProcess> T own(T part) {
    parts.push(part);
    return part;
  }

  @Override
  public synchronized void close() {
    while (!parts.isEmpty()) {
      parts.pop().close();
    }
    directory.close();
  }
}
