package network.superblock.sequencer.proxy;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.superblock.clients.execution.opstack.KnownForks;
import network.superblock.ethereum.Bytes;
import tools.jackson.databind.JsonNode;

/**
 * Finds the signs of an unknown fork in op-node's calls. Safe for many threads. See
 * docs/spec/op-stack.md, "Unknown forks".
 */
final class UnknownForkDetector {

  private static final Pattern FIRST_BYTE = Pattern.compile("0x\\p{XDigit}{2}");

  /** Only the last version counts, because an op-node that syncs uses those of old forks. */
  private final Map<EngineCall.Kind, String> versions = new ConcurrentHashMap<>();

  /**
   * Only some blocks of a fork hold its new type, so one block counts for the life of the process.
   */
  private volatile Optional<String> unknownType = Optional.empty();

  void noteVersion(EngineCall call) {
    if (call.kind() != EngineCall.Kind.OTHER) {
      versions.put(call.kind(), call.method());
    }
  }

  /** Looks at a call of newPayload whose block the client has found valid. */
  void noteBlock(EngineCall call) {
    unknownTypeIn(call.json().at("/params/0")).ifPresent(it -> unknownType = Optional.of(it));
  }

  /** Names the sign, if a job that starts now with these attributes belongs to an unknown fork. */
  Optional<String> signFor(JsonNode attributes) {
    return KnownForks.unknownAttribute(attributes)
        .or(() -> unknownTypeIn(attributes))
        .or(() -> unknownType)
        .or(() ->
            versions.values().stream()
                .sorted()
                .flatMap(it -> KnownForks.unknownMethod(it).stream())
                .findFirst());
  }

  /**
   * Looks for a transaction of an unknown type in the block. It decodes only the first byte of each
   * transaction, because op-node waits.
   */
  private static Optional<String> unknownTypeIn(JsonNode block) {
    return KnownForks.unknownType(
        block
            .path("transactions")
            .valueStream()
            .flatMap(it -> it.stringValueOpt().stream())
            .map(FIRST_BYTE::matcher)
            .filter(Matcher::lookingAt)
            .map(it -> Bytes.fromHex(it.group()))
            .toList());
  }
}
