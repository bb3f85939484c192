package network.superblock.sequencer.calls;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import tools.jackson.databind.JsonNode;

/**
 * Bounds users' filters and subscriptions. Geth compares each log of a new block with each filter,
 * and a block waits when that work falls behind. Thread-safe.
 */
final class OpenFilters {

  private static final int PER_CALLER = 64;
  private static final int ALL = 2_048;

  /** How long an unpolled filter counts as open. Geth drops it after five to ten minutes. */
  private static final Duration EXPIRY = Duration.ofMinutes(10);

  private record Filter(String caller, JsonNode criteria, Instant polled) {}

  private final InstantSource clock;
  private final Map<String, Filter> filters = new HashMap<>();

  OpenFilters(InstantSource clock) {
    this.clock = clock;
  }

  /** Throws a {@link JsonRpcException} unless the caller may open one more filter. */
  synchronized void requireCapacity(String caller) {
    var oldest = clock.instant().minus(EXPIRY);
    filters.values().removeIf(filter -> filter.polled().isBefore(oldest));
    var own = filters.values().stream().filter(filter -> filter.caller().equals(caller)).count();
    if (own >= PER_CALLER || filters.size() >= ALL) {
      throw JsonRpcException.limitExceeded("there are too many filters and subscriptions");
    }
  }

  synchronized void opened(String caller, JsonNode id, JsonNode criteria) {
    filters.put(id.toString(), new Filter(caller, criteria, clock.instant()));
  }

  synchronized void polled(JsonNode id) {
    filters.computeIfPresent(
        id.toString(), (_, old) -> new Filter(old.caller(), old.criteria(), clock.instant()));
  }

  synchronized void closed(JsonNode id) {
    filters.remove(id.toString());
  }

  /** Returns whether a filter collects logs or whole transactions, and not only hashes. */
  synchronized boolean collectsContent(JsonNode id) {
    var filter = filters.get(id.toString());
    return filter != null && (filter.criteria().isObject() || filter.criteria().asBoolean(false));
  }

  /** Returns the criteria (addresses, topics) with which a user created this log filter. */
  synchronized Optional<JsonNode> criteriaOf(JsonNode id) {
    return Optional.ofNullable(filters.get(id.toString()))
        .map(Filter::criteria)
        .filter(JsonNode::isObject);
  }
}
