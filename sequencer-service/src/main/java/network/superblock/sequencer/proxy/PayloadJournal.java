package network.superblock.sequencer.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.clients.execution.engine.EngineJson;
import network.superblock.clients.execution.engine.ForkchoiceStateV1;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Hash32;
import network.superblock.sequencer.disk.DataDirectory;
import network.superblock.sequencer.proxy.engine.EngineCall;
import network.superblock.sequencer.proxy.engine.EngineForwarder;
import network.superblock.sequencer.proxy.engine.EngineResponse;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.OutageLog;
import network.superblock.service.lifecycle.UnavailableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restores the latest blocks of a crashed execution client. Clients respond before a block is
 * persisted, and op-node would replace a lost block with a different one. So the journal stores
 * op-node's latest newPayload calls on disk, and replays them without Kafka or a running sequencer.
 * Thread-safe.
 */
final class PayloadJournal {

  private static final Logger log = LoggerFactory.getLogger(PayloadJournal.class);

  /** How many recent blocks are kept on disk for crash recovery: about one gigabyte at most. */
  private static final int BLOCKS_KEPT = 32;

  private final DataDirectory directory;
  private final EngineForwarder client;
  private final OutageLog outage = new OutageLog(log, "the last blocks can be stored again");

  /** The headers of the blocks saved on disk for crash recovery, by file name. */
  private final Map<String, PayloadHeader> stored = new HashMap<>();

  private Hash32 chosen = Hash32.ZERO;

  PayloadJournal(DataDirectory data, EngineForwarder client) {
    this.directory = new DataDirectory(data.path().resolve("payloads"));
    this.client = client;
    for (var number = 0; number < BLOCKS_KEPT; number++) {
      var name = nameOf(number);
      try {
        directory
            .read(name)
            .flatMap(start -> PayloadHeader.in(start.getBytes(UTF_8)))
            .ifPresent(block -> stored.put(name, block));
      } catch (IOException e) {
        outage.failed("a stored block cannot be read: " + Failures.describe(e));
      }
    }
  }

  /**
   * Deletes the blocks saved for crash recovery that are above op-node's new head, or all if that
   * head is not among them. Call before forwarding the head to the execution client, so that
   * reorged-out blocks are not restored after a crash.
   */
  synchronized void follow(Hash32 head) {
    // op-node may repeat its old head right after sending a new block with newPayload. Ignore that,
    // or the new block's saved copy would be deleted for being above the head.
    if (head.equals(chosen)) {
      return;
    }
    chosen = head;
    var height =
        stored.values().stream()
            .filter(it -> it.hash().equals(head))
            .mapToLong(PayloadHeader::number)
            .findFirst()
            .orElse(-1);
    for (var block : List.copyOf(stored.values())) {
      if (block.number() > height) {
        forget(nameOf(block.number()));
      }
    }
  }

  private void forget(String name) {
    stored.remove(name);
    try {
      directory.delete(name);
    } catch (IOException e) {
      outage.failed("a dropped block cannot be deleted: " + Failures.describe(e));
    }
  }

  /** Durably stores a newPayload call. A write failure is only logged, so the rollup continues. */
  synchronized void add(EngineCall call) {
    var block = PayloadHeader.in(call.body());
    try {
      if (block.isPresent()) {
        directory.write(nameOf(block.get().number()), call.body());
        stored.put(nameOf(block.get().number()), block.get());
        outage.worked();
      }
    } catch (IOException e) {
      outage.failed("the last blocks cannot be stored: " + Failures.describe(e));
    }
  }

  /**
   * Replays the blocks saved on disk that the execution client has lost. No other forkchoiceUpdated
   * call may run meanwhile.
   *
   * @throws UnavailableException if the client does not respond, and so may still lack blocks
   */
  void restore() {
    var head = ask(EngineCall.of("eth_getBlockByNumber", "latest", false)).parseResult();

    var first = Hex.quantity(head.path("number")) + 1;
    var next = first;
    var adopted = adopt(next, Hex.hash(head.path("hash")));
    while (adopted.isPresent()) {
      adopted = adopt(++next, adopted.get());
    }
    if (next > first) {
      log.warn("restored the client's blocks {} to {}", first, next - 1);
    }
  }

  private Optional<Hash32> adopt(long number, Hash32 parent) {
    return read(number)
        .flatMap(call ->
            PayloadHeader.in(call.body())
                .filter(block -> block.parentHash().equals(parent))
                .map(PayloadHeader::hash)
                .filter(hash -> isValid(call) && isValid(forkChoice(hash))));
  }

  private EngineResponse ask(EngineCall call) {
    var response = client.forward(call);
    if (response.status() != 200) {
      throw new UnavailableException("the execution client does not respond " + call.method());
    }
    return response;
  }

  private boolean isValid(EngineCall call) {
    return ask(call).payloadStatus().equals("VALID");
  }

  /** Creates a forkchoiceUpdatedV3 call without attributes, which is valid in every hard fork. */
  private static EngineCall forkChoice(Hash32 head) {
    return EngineCall.of(
        "engine_forkchoiceUpdatedV3", ForkchoiceStateV1.of(head), EngineJson.MAPPER.nullNode());
  }

  private synchronized Optional<EngineCall> read(long number) {
    if (!stored.containsKey(nameOf(number))) {
      return Optional.empty();
    }
    try {
      return directory.readBytes(nameOf(number)).map(EngineCall::new);
    } catch (IOException e) {
      outage.failed("a stored block cannot be read: " + Failures.describe(e));
      return Optional.empty();
    }
  }

  private static String nameOf(long number) {
    return (number % BLOCKS_KEPT) + ".json";
  }
}
