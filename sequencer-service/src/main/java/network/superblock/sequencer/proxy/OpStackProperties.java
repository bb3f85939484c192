package network.superblock.sequencer.proxy;

import jakarta.validation.constraints.NotNull;
import java.net.URI;
import java.time.Duration;
import network.superblock.sequencer.domain.api.OpRules;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of a sequencer that follows op-node instead of running standalone.
 *
 * @param port the Engine API port for op-node, on the service's {@code server.address}. It requires
 *     the execution client's JWT secret
 * @param opNode op-node's JSON-RPC URL, from which the rollup's fork schedule is read
 * @param maxSafeLag the sequencer does not vote while the safe head is older than this
 * @param maxRestore how long the sequencer tries to restore a lost xT, during which blocks take no
 *     mempool transactions. Voting also stops this long before an unsupported hard fork
 * @param conductor the JSON-RPC URL of this node's op-conductor, which is asked to transfer
 *     leadership before the service stops
 */
public record OpStackProperties(
    int port,
    @NotNull URI opNode,
    @DefaultValue("30m") Duration maxSafeLag,
    @DefaultValue("10m") Duration maxRestore,
    @Nullable URI conductor) {

  /** The name of the port setting whose presence enables the Engine API proxy for op-node. */
  public static final String PORT = "superblock.sequencer.op-stack.port";

  public OpStackProperties {
    if (port < 1 || port > 65_535) {
      throw new IllegalArgumentException(
          "superblock.sequencer.op-stack needs a port from 1 to 65535");
    }
    if (opNode == null) {
      throw new IllegalArgumentException(
          "superblock.sequencer.op-stack.op-node is missing: give op-node's JSON-RPC");
    }
  }

  /**
   * Converts these settings into the sequencer's rules.
   *
   * @param minL1Depth how old a block's L1 origin must be for the sequencer to vote
   */
  public OpRules rules(Duration minL1Depth) {
    return new OpRules(maxSafeLag, maxRestore, minL1Depth);
  }
}
