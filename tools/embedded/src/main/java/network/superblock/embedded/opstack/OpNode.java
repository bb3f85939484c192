package network.superblock.embedded.opstack;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import network.superblock.embedded.Port;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/** Runs one op-node, which drives an Engine API. */
public final class OpNode {
  private final AtomicReference<URI> engine;
  private final SupervisedProcess process;
  private final URI url;
  private final JsonRpcClient rpc;

  OpNode(
      OpConfig config,
      OpClientProgram client,
      String name,
      URI firstEngine,
      Port port,
      Supplier<List<String>> role) {
    var address = new AtomicReference<>(firstEngine);
    this.engine = address;
    var program = config.options().hasInterop ? OpService.SUPERNODE : "op-node";
    this.process =
        OpService.process(
            config, name, program, port, () -> flags(config, client, address, role.get()));
    this.url = OpService.addressOf(config, program, port);
    this.rpc = JsonRpcClient.of(url);
  }

  private static List<String> flags(
      OpConfig config, OpClientProgram client, AtomicReference<URI> engine, List<String> role) {
    var flags = new ArrayList<>(role);
    Collections.addAll(
        flags,
        "--rollup.config=" + config.rollup(),
        "--rollup.l1-chain-config=" + config.l1Rules(),
        "--l1.rpckind=standard",
        // anvil has no beacon chain, so the batcher posts calldata.
        "--l1.beacon.ignore",
        "--l1.epoch-poll-interval=1s",
        "--l2=" + engine.get(),
        "--l2.enginekind=" + client.engineKind(),
        "--l2.jwt-secret=" + config.jwtSecret());
    if (config.options().lagoonAfter.isPresent()) {
      flags.add("--interop.dependency-set=" + config.dependencySet());
    }
    if (config.options().hasInterop) {
      var chain = config.options().chainId;
      flags.replaceAll(flag ->
          "--vn.%d.%s%s".formatted(chain, flag.substring(2), flag.contains("=") ? "" : "=true"));
      Collections.addAll(
          flags,
          "--chains=" + chain,
          "--disable-p2p=true",
          "--rpc.enable-admin",
          "--dependency-set=" + config.dependencySet(),
          "--data-dir=" + config.root().resolve("supernode"));
    }
    Collections.addAll(flags, "--l1=" + config.l1().rpc(), "--l1.http-poll-interval=500ms");
    return flags;
  }

  /** Returns op-node's JSON-RPC URL, even while op-node is stopped. */
  public URI rpc() {
    return url;
  }

  URI engine() {
    return requireNonNull(engine.get());
  }

  /** Returns the handle to stop, start, kill or pause op-node. */
  public SupervisedProcess process() {
    return process;
  }

  /** Restarts op-node on another Engine API URL, as when a rollup joins or leaves a network. */
  public void pointAt(URI other) {
    process.stop();
    engine.set(other);
    process.start();
  }

  public BlockRef unsafeHead() {
    return head("unsafe_l2");
  }

  /** Returns the newest block that op-node has derived from L1. */
  public BlockRef safeHead() {
    return head("safe_l2");
  }

  /** Returns the newest block that op-node has derived from final L1 blocks. */
  public BlockRef finalizedHead() {
    return head("finalized_l2");
  }

  /** Calls a method of op-node, such as {@code optimism_syncStatus}. */
  public JsonNode call(String method, Object... parameters) {
    return rpc.call(method, parameters);
  }

  private BlockRef head(String name) {
    var head = call("optimism_syncStatus").required(name);
    return new BlockRef(
        new BlockNumber(head.required("number").asLong()),
        Hash32.fromHex(head.required("hash").asString()));
  }
}
