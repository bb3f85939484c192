package network.superblock.clients.execution.opstack;

import static network.superblock.clients.execution.engine.EngineJson.MAPPER;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import network.superblock.clients.execution.Payload;
import network.superblock.clients.execution.engine.ForkchoiceStateV1;
import network.superblock.clients.execution.rpc.EthereumRpc;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.protocol.sequencer.client.OpAttributes;
import network.superblock.service.lifecycle.UnavailableException;
import tools.jackson.databind.JsonNode;

/** Starts jobs in the client and fetches their blocks, without losing op-node's own job. */
final class OpEngine {

  private static final String FORK_CHOICE = "engine_forkchoiceUpdatedV";
  private static final String GET_PAYLOAD = "engine_getPayloadV";
  private static final int UNSUPPORTED_FORK = -38005;

  /** op-geth keeps its last ten jobs. The margin is for jobs that we have not counted. */
  private static final int JOBS_BEFORE_LOSS = 8;

  /** A job that is asked at once has taken next to nothing from the mempool. */
  private static final Duration TO_READ_MEMPOOL = Duration.ofMillis(50);

  private final EthereumRpc engine;
  private volatile String forkChoice = FORK_CHOICE + 3;
  private volatile String getPayload = GET_PAYLOAD + 4;

  private Hash32 countedParent = Hash32.ZERO;
  private int jobs;

  /** By this {@link System#nanoTime}, op-node's job has read the mempool. */
  private volatile long filledAt = System.nanoTime();

  OpEngine(EthereumRpc engine) {
    this.engine = engine;
  }

  void follow(String method) {
    if (method.startsWith(FORK_CHOICE)) {
      forkChoice = method;
    } else if (method.startsWith(GET_PAYLOAD)) {
      getPayload = method;
    }
  }

  /** Builds a block of these transactions, deposits included. op-reth may leave some out. */
  Payload build(Hash32 parent, OpAttributes attributes, List<Bytes> transactions) {
    var id = start(parent, OpJson.withOnly(attributes, transactions));
    if (countJob(parent) >= JOBS_BEFORE_LOSS) {
      // The client ignores this while it has op-node's job, and else starts that job again.
      var _ = start(parent, OpJson.unchanged(attributes));
      filledAt = System.nanoTime() + TO_READ_MEMPOOL.toNanos();
    }
    return fetch(id);
  }

  /** Fetches the block of op-node's own job. The job then reads the mempool no more. */
  Payload clientsOwn(Hash32 parent, OpAttributes attributes) {
    var id = start(parent, OpJson.unchanged(attributes));
    for (var until = filledAt;
        until - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted(); ) {
      LockSupport.parkNanos(until - System.nanoTime());
    }
    return fetch(id);
  }

  /** Fails if op-node has left this parent, because the connection then drops our fork choice. */
  void requireHead(Hash32 parent) {
    JsonNode state = MAPPER.valueToTree(ForkchoiceStateV1.of(parent));
    engine.call(forkChoice, state, MAPPER.nullNode());
  }

  private synchronized int countJob(Hash32 parent) {
    jobs = parent.equals(countedParent) ? jobs + 1 : 1;
    countedParent = parent;
    return jobs;
  }

  /** The zero hashes leave op-node's safe and finalized blocks as they are. */
  private String start(Hash32 parent, JsonNode attributes) {
    JsonNode state = MAPPER.valueToTree(ForkchoiceStateV1.of(parent));
    var answer = engine.call(forkChoice, state, attributes);
    return Hex.field(answer, "payloadId")
        .map(JsonNode::asString)
        .orElseThrow(() ->
            new UnavailableException(
                "the execution client builds nothing on block %s: %s"
                    .formatted(parent, answer.path("payloadStatus"))));
  }

  /** After our restart we may have to build before op-node has shown which version is right. */
  private Payload fetch(String id) {
    var method = getPayload;
    try {
      return OpJson.payload(engine.call(method, id));
    } catch (JsonRpcException e) {
      if (e.code() != UNSUPPORTED_FORK || !method.equals(GET_PAYLOAD + 4)) {
        throw e;
      }
      var payload = OpJson.payload(engine.call(GET_PAYLOAD + 5, id));
      getPayload = GET_PAYLOAD + 5;
      return payload;
    }
  }
}
