package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.engine.ForkchoiceStateV1;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.block.OpAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/**
 * Runs our own Engine API payload builds, while keeping the execution client from losing the build
 * that op-node requested.
 */
final class OpEngine {

  private static final int UNKNOWN_PAYLOAD = -38001;
  private static final int UNSUPPORTED_FORK = -38005;

  /**
   * After this many of our own payload builds on one parent, we repeat op-node's build request,
   * because op-geth keeps only the last ten builds.
   */
  private static final int JOBS_BEFORE_LOSS = 8;

  /** How long to let the client add mempool transactions to a payload before we fetch it. */
  private static final Duration MEMPOOL_READ_TIME = Duration.ofMillis(50);

  private final EthereumRpc engine;
  private volatile boolean isKarst;

  private Hash32 countedParent = Hash32.ZERO;
  private int jobs;

  /**
   * When ({@link System#nanoTime}) we expect the payload that op-node requested to be filled with
   * mempool transactions.
   */
  private volatile long filledAt = System.nanoTime();

  OpEngine(EthereumRpc engine) {
    this.engine = engine;
  }

  /**
   * Builds a block of these transactions, deposits included. op-reth skips invalid ones.
   *
   * @return empty if the build job is gone. op-reth drops a job without an error if a transaction
   *     does not fit, and also when another caller fetches the same block
   */
  Optional<Payload> build(Hash32 parent, OpAttributes attributes, List<Bytes> transactions) {
    var id = start(parent, OpJson.withOnly(attributes, transactions));
    if (countJob(parent) >= JOBS_BEFORE_LOSS) {
      // Our own builds may have evicted the payload build that op-node requested, so request it
      // again. The client ignores the request if it still has that build.
      var _ = start(parent, OpJson.unchanged(attributes));
      filledAt = System.nanoTime() + MEMPOOL_READ_TIME.toNanos();
    }
    return fetch(id);
  }

  /**
   * Fetches the block that op-node asked the execution client to build, which ends that build.
   * Returns empty if op-node is fetching it at the same time.
   */
  Optional<Payload> fetchOpNodePayload(Hash32 parent, OpAttributes attributes) {
    var id = start(parent, OpJson.unchanged(attributes));
    for (var until = filledAt;
        until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted(); ) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    return fetch(id);
  }

  /**
   * Throws if op-node has moved the head away from {@code parent}. It sends a fork choice update
   * for that block, which the sequencer's Engine API connection rejects in that case.
   */
  void requireHead(Hash32 parent) {
    JsonNode state = MAPPER.valueToTree(ForkchoiceStateV1.of(parent));
    engine.call(KnownForks.FORK_CHOICE, state, MAPPER.nullNode());
  }

  private synchronized int countJob(Hash32 parent) {
    jobs = parent.equals(countedParent) ? jobs + 1 : 1;
    countedParent = parent;
    return jobs;
  }

  /**
   * Starts a block build on this parent, and returns its payload id. The client's safe and
   * finalized blocks stay unchanged.
   */
  private String start(Hash32 parent, JsonNode attributes) {
    JsonNode state = MAPPER.valueToTree(ForkchoiceStateV1.of(parent));
    var response = engine.call(KnownForks.FORK_CHOICE, state, attributes);
    return Hex.field(response, "payloadId")
        .map(JsonNode::asString)
        .orElseThrow(() ->
            new UnavailableException(
                "the execution client builds nothing on block %s: %s"
                    .formatted(parent, response.path("payloadStatus"))));
  }

  private Optional<Payload> fetch(String id) {
    try {
      return Optional.of(OpJson.payload(getPayload(id)));
    } catch (JsonRpcException e) {
      if (e.code() == UNKNOWN_PAYLOAD) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Calls {@code engine_getPayloadV4} or {@code V5}. We do not know which fork is active, so we
   * switch versions when the execution client responds with "unsupported fork".
   */
  private JsonNode getPayload(String id) {
    var guess = isKarst;
    try {
      return getPayload(id, guess);
    } catch (JsonRpcException e) {
      if (e.code() != UNSUPPORTED_FORK) {
        throw e;
      }
      var envelope = getPayload(id, !guess);
      isKarst = !guess;
      return envelope;
    }
  }

  private JsonNode getPayload(String id, boolean asInKarst) {
    return engine.call(asInKarst ? KnownForks.GET_PAYLOAD_FROM_KARST : KnownForks.GET_PAYLOAD, id);
  }
}
