package network.superblock.sequencer.calls;

import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.libp2p.wire.LruMap;
import tools.jackson.databind.JsonNode;

/**
 * Remembers which JSON-RPC requests returned a large response, so that repeats can be limited.
 * Creating a large receipt or block costs an attacker gas, but rereading it is free. Thread-safe.
 */
final class LargeResponses {

  /**
   * A JSON-RPC response above this size counts as large. The threshold exceeds the size of any
   * mempool transaction, so that looking one up never counts as large.
   */
  private static final int LARGE = 512 << 10;

  private static final int REMEMBERED = 16_384;
  private static final int LONGEST_KEY = 200;
  static final int LIMIT_EXCEEDED = -32_005;

  private final Set<String> large = Collections.newSetFromMap(new LruMap<>(REMEMBERED));

  /** Returns a JSON-RPC request's cache key, in lower case because hex is case-insensitive. */
  static String key(String method, JsonNode parameters) {
    return method + parameters.toString().toLowerCase(Locale.ROOT);
  }

  synchronized boolean contains(String key) {
    return large.contains(key);
  }

  /**
   * Runs a JSON-RPC read, and records whether its response was large. Only the newest response
   * counts, because a request for the {@code latest} block gives different results over time.
   */
  JsonNode measure(String key, Supplier<JsonNode> read) {
    try {
      var response = read.get();
      note(key, response.toString().length() > LARGE);
      return response;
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
