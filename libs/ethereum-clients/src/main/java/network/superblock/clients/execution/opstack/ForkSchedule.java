package network.superblock.clients.execution.opstack;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import network.superblock.clients.execution.WrongClientException;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.jsonrpc.JsonRpcClient;
import tools.jackson.databind.JsonNode;

/**
 * The forks that op-node has scheduled and with which a rollup takes no xT. See
 * docs/spec/op-stack.md, "Unknown forks".
 *
 * @param unsupported the first of them; empty if we support all
 */
public record ForkSchedule(Optional<Fork> unsupported) {

  private static final String SUFFIX = "_time";

  /** The first is no fork, but its setting has the same suffix. */
  private static final Set<String> KNOWN =
      Set.of(
          "block",
          "regolith",
          "canyon",
          "delta",
          "ecotone",
          "fjord",
          "granite",
          "holocene",
          "pectra_blob_schedule",
          "isthmus",
          "jovian",
          "karst");

  /** op-node 1.19.0 still calls Lagoon "interop". */
  private static final Set<String> LAGOON = Set.of("lagoon", "interop");

  /**
   * A fork.
   *
   * @param name for people, as in "the fork %s"
   * @param start blocks from this timestamp on belong to it
   */
  public record Fork(String name, Instant start) {

    /** Describes it in a clause. */
    public String text() {
      return "op-node activates the fork %s at %s, which this version does not support"
          .formatted(name, start);
    }
  }

  /**
   * Asks op-node, and fails as the calls of {@code opNode} do.
   *
   * @throws WrongClientException if it runs another chain
   */
  public static ForkSchedule read(JsonRpcClient opNode, ChainId chain) {
    var config = opNode.call("optimism_rollupConfig");
    if (config.path("l2_chain_id").asLong(0) != chain.value()) {
      throw new WrongClientException("that op-node does not run chain " + chain);
    }
    return of(config, () -> hasInterop(opNode));
  }

  static ForkSchedule of(JsonNode config, BooleanSupplier hasInterop) {
    var forks = new ArrayList<Fork>();
    config.forEachEntry((setting, time) -> {
      // Some chains put a fork off with the largest number.
      if (!setting.endsWith(SUFFIX)
          || !time.canConvertToLong()
          || time.asLong() > Instant.MAX.getEpochSecond()) {
        return;
      }
      var name = setting.substring(0, setting.length() - SUFFIX.length());
      var isLagoon = LAGOON.contains(name);
      if (isLagoon ? hasInterop.getAsBoolean() : !KNOWN.contains(name)) {
        forks.add(
            new Fork(
                isLagoon ? "Lagoon with interop" : name, Instant.ofEpochSecond(time.asLong())));
      }
    });
    return new ForkSchedule(forks.stream().min(Comparator.comparing(Fork::start)));
  }

  /**
   * Says whether the chain has others in its dependency set. An op-node that will not tell may have
   * some.
   */
  private static boolean hasInterop(JsonRpcClient opNode) {
    try {
      return opNode.call("optimism_dependencySet").path("dependencies").size() != 1;
    } catch (JsonRpcException e) {
      return !e.nodeMessage().equals("not found");
    }
  }
}
