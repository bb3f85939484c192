package network.superblock.sequencer.calls;

import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.libp2p.wire.LruMap;
import tools.jackson.databind.JsonNode;

/**
 * Remembers which reads had a large answer. A client cannot tell the size beforehand, but each
 * large receipt or block costs its maker gas, and only reading it again is free. Safe for many
 * threads.
 */
final class LargeAnswers {

  /** A single transaction has less, so a large answer never comes from the mempool. */
  private static final int LARGE = 512 << 10;

  private static final int REMEMBERED = 16_384;
  private static final int LONGEST_KEY = 200;
  static final int LIMIT_EXCEEDED = -32_005;

  /** A new note must always get in, which a cache that goes by frequency does not promise. */
  private final Set<String> large = Collections.newSetFromMap(new LruMap<>(REMEMBERED));

  /** Names a read. A client takes hex digits in any case. */
  static String key(String method, JsonNode parameters) {
    return method + parameters.toString().toLowerCase(Locale.ROOT);
  }

  synchronized boolean contains(String key) {
    return large.contains(key);
  }

  /** Makes a read and notes its size. A small answer clears the note: a tag moves on. */
  JsonNode measure(String key, Supplier<JsonNode> read) {
    try {
      var answer = read.get();
      note(key, answer.toString().length() > LARGE);
      return answer;
    } catch (JsonRpcException e) {
      if (e.code() == LIMIT_EXCEEDED) {
        note(key, true);
      }
      throw e;
    }
  }

  private synchronized void note(String key, boolean isLarge) {
    if (!isLarge) {
      large.remove(key);
    } else if (key.length() <= LONGEST_KEY) {
      large.add(key);
    }
  }
}
