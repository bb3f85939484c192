package network.superblock.cli.rollup;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import network.superblock.api.network.HealthReport;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.cli.command.Finding;
import network.superblock.cli.command.RefusedException;
import network.superblock.contracts.OpStackContracts;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.Quantity;
import network.superblock.ethereum.transaction.Deposit;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.block.BlockLimits;
import tools.jackson.databind.JsonNode;

/** Read-only checks that a rollup's nodes are configured as the sequencer requires. */
public final class RollupChecks {

  /** The sequencer's default limit on how far the safe head may lag behind the unsafe head. */
  private static final Duration LONGEST_SAFE_LAG = Duration.ofMinutes(30);

  private RollupChecks() {}

  static RollupKind kindOf(NodeClient client) {
    return client.codeAt(Deposit.L1_BLOCK).isEmpty() ? RollupKind.STANDALONE : RollupKind.OP_STACK;
  }

  /** Checks that the rollup's block gas limit does not exceed the protocol's maximum. */
  static Finding gasLimit(NodeClient client) {
    var head = client.call("eth_getBlockByNumber", "latest", false);
    var gasLimit = Quantity.readLong(head.required("gasLimit").asString());
    return Finding.of(
        gasLimit <= BlockLimits.MAX_GAS_LIMIT,
        "client",
        "has a gas limit of " + gasLimit,
        "Lower it to " + BlockLimits.MAX_GAS_LIMIT + ", or the rollup gets no xTs.");
  }

  /**
   * Checks that the rollup pays gas in ether, because the bridge treats every rollup's native
   * currency as ether.
   */
  static Finding gasToken(NodeClient client) {
    var isEther = !hasCustomGasToken(client);
    return Finding.of(
        isEther,
        "chain",
        isEther ? "pays its gas in ether" : "has a custom gas token",
        "Such a chain cannot join, because its partners would take that token for ether.");
  }

  private static boolean hasCustomGasToken(NodeClient client) {
    try {
      return kindOf(client) == RollupKind.OP_STACK
          && client.read(Deposit.L1_BLOCK, OpStackContracts.isCustomGasToken());
    } catch (NodeException.Refused e) {
      // A revert means that the chain predates the OP Stack's custom gas tokens, and so uses ether.
      if (String.valueOf(e.getMessage()).contains("revert")) {
        return false;
      }
      throw e;
    }
  }

  /**
   * Checks the setup of op-node, and of the sequencer that proxies its Engine API calls.
   *
   * @param mode the sequencer's operating mode, as its API reports it
   * @param unsafeInterval op-conductor's unsafe-head health interval in seconds; no API exposes it
   */
  static List<Finding> opStack(
      ChainId chain,
      NodeClient opNode,
      NodeClient client,
      NodeClient l1,
      ModeReport mode,
      Optional<Integer> unsafeInterval) {
    var config = opNode.call("optimism_rollupConfig");
    var status = opNode.call("optimism_syncStatus");
    var now = status.at("/unsafe_l2/timestamp").asLong(0);
    var safeLag = now - status.at("/safe_l2/timestamp").asLong(0);
    var blockTime = config.path("block_time").asLong(0);
    var calls = mode.addedTime().stream().mapToLong(ModeReport.Times::count).sum();
    var findings = new ArrayList<Finding>();
    findings.add(
        Finding.of(
            config.path("l2_chain_id").asLong(0) == chain.value(),
            "op-node",
            "runs the chain " + config.path("l2_chain_id"),
            "--op-node and --node must belong to one rollup."));
    findings.add(
        Finding.of(
            config.path("isthmus_time").asLong(Long.MAX_VALUE) <= now,
            "op-node",
            "must have activated Isthmus",
            "Upgrade the chain first."));
    findings.add(
        Finding.of(
            safeLag <= LONGEST_SAFE_LAG.toSeconds(),
            "op-node",
            "has a safe head that lags by " + safeLag + " s",
            "Check op-batcher. With this lag the sequencer votes on no xT."));
    findings.add(l1Depth(status, l1, mode.minL1Depth()));
    findings.add(
        Finding.of(
            calls > 0,
            "sequencer",
            "has passed on " + calls + " calls of op-node",
            "Restart op-node with --l2 at the sequencer's op-stack.port."));
    findings.add(
        Finding.of(
            mode.blockTime() == blockTime,
            "sequencer",
            "expects a block each " + mode.blockTime() + " s",
            "Set its block-time to " + blockTime + "s, as op-node has it."));
    if (unsafeInterval.isPresent() || hasConductor(opNode)) {
      findings.add(peers(client));
      unsafeInterval.ifPresent(interval -> findings.add(conductor(blockTime, interval)));
    }
    return findings;
  }

  /**
   * Checks that the execution client of an op-conductor member has peers. A transaction that is
   * sent to a follower reaches the leader only by gossip.
   */
  static Finding peers(NodeClient client) {
    try {
      var peers = Quantity.readLong(client.call("net_peerCount").asString());
      return Finding.of(
          peers > 0,
          "client",
          "runs under op-conductor, and has a peer count of " + peers,
          "Make the members' clients peers of each other, with transaction gossip on.");
    } catch (NodeException.Refused _) {
      return Finding.warning(
          "client",
          "runs under op-conductor, and does not report its peers",
          "Add net to --http.api.");
    }
  }

  /** Checks that the L1 origin of the rollup's latest block is far enough behind the L1 head. */
  private static Finding l1Depth(JsonNode status, NodeClient l1, long minSeconds) {
    var origin = status.at("/unsafe_l2/l1origin/number").asLong(0);
    if (origin > l1.height()) {
      return Finding.bad(
          "op-node",
          "has the L1 origin %d, which --l1 does not know".formatted(origin),
          "--l1 must be in sync with op-node's L1.");
    }
    var head = status.at("/head_l1/timestamp").asLong(0);
    var depth = Math.max(0, head - l1.timestampOf(origin).getEpochSecond());
    return Finding.of(
        depth >= minSeconds,
        "op-node",
        "keeps its L1 origin %d s deep, and the network requires %d s".formatted(depth, minSeconds),
        "Raise its --sequencer.l1-confs. With this depth the rollup takes no xT.");
  }

  /**
   * Checks that op-conductor will not fail over while two sequencers finish an xT without the
   * publisher. That delays a block by up to a second and one block time.
   */
  private static Finding conductor(long blockTime, int unsafeInterval) {
    var longestGap = 2 * blockTime + 1;
    return Finding.of(
        unsafeInterval > longestGap,
        "op-conductor",
        "fails over after %d s, and an outage of the publisher can part two blocks by %d s"
            .formatted(unsafeInterval, longestGap),
        "Raise its unsafe-interval, because a new leader makes no block until the publisher is back.");
  }

  /**
   * Warns of each rollup that an OP Stack rollup's sequencer cannot reach.
   *
   * @param health fetches the sequencer's health check {@code partners}
   */
  public static List<Finding> partners(String subject, Supplier<HealthReport> health) {
    JsonNode unreachable;
    try {
      unreachable = health.get().details().get("unreachable");
    } catch (RefusedException _) {
      // A standalone rollup calls no partner, and has no such check.
      return List.of();
    }
    return Stream.ofNullable(unreachable)
        .flatMap(JsonNode::propertyStream)
        .map(it ->
            Finding.warning(
                subject,
                "cannot finish an xT with rollup %s without the publisher: %s"
                    .formatted(it.getKey(), it.getValue().asString("")),
                "open the way to its registered endpoint, or an outage of the publisher can stop the blocks"))
        .toList();
  }

  /** Returns true if op-node runs under op-conductor, which requires op-node's admin API. */
  private static boolean hasConductor(NodeClient opNode) {
    try {
      return opNode.call("admin_conductorEnabled").asBoolean(false);
    } catch (NodeException.Refused _) {
      return false;
    }
  }
}
