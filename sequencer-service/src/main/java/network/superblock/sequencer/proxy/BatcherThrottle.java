package network.superblock.sequencer.proxy;

import java.util.Optional;
import network.superblock.protocol.planning.LegPolicy;
import network.superblock.sequencer.proxy.engine.EngineAnswer;
import network.superblock.sequencer.proxy.engine.EngineCall;
import tools.jackson.databind.node.BooleanNode;

/**
 * Takes op-batcher's {@code miner_setMaxDASize}. The batcher repeats it after each block, so a new
 * process needs no file for it. Safe for many threads.
 */
final class BatcherThrottle {

  /** Such a call is never longer. */
  static final int LARGEST_CALL = 512;

  private static final int INVALID_PARAMS = -32602;

  private volatile LegPolicy.Throttle current = LegPolicy.Throttle.NONE;

  LegPolicy.Throttle current() {
    return current;
  }

  /** Answers the call; empty if it has another method. */
  Optional<EngineAnswer> take(EngineCall call) {
    if (!call.method().equals("miner_setMaxDASize")) {
      return Optional.empty();
    }
    var sizes =
        call.json().path("params").valueStream().map(it -> it.stringValueOpt().orElse("")).toList();
    if (sizes.size() != 2 || !sizes.stream().allMatch(it -> it.matches("0x\\p{XDigit}{1,16}"))) {
      return Optional.of(EngineAnswer.error(call, INVALID_PARAMS, "expected two numbers in hex"));
    }
    current = new LegPolicy.Throttle(limitOf(sizes.getFirst()), limitOf(sizes.getLast()));
    return Optional.of(EngineAnswer.result(call, BooleanNode.TRUE));
  }

  /** The batcher sends 0 for no limit. */
  private static int limitOf(String hex) {
    var size = Long.parseUnsignedLong(hex.substring(2), 16);
    return size <= 0 ? Integer.MAX_VALUE : Math.clamp(size, 1, Integer.MAX_VALUE);
  }
}
