package network.superblock.bench.rollups;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.api.order.SignedOrder;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.bench.report.Latencies;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.protocol.XtId;

/**
 * Posts orders and follows them as docs/apps/orders.md says, and counts failures. A call waits
 * until its thread is interrupted, because an order that its user gives up may still commit. Safe
 * for many threads.
 */
final class OrderSender {

  /** This times the relayer's answers that name an xT. */
  final Latencies answered = new Latencies();

  private final SortedMap<String, Integer> failures = new TreeMap<>();
  private final SuperblockClient network;
  private final Duration pause;

  /** It pauses after each refusal, and after each xT that did not commit. */
  OrderSender(SuperblockClient network, Duration pause) {
    this.network = network;
    this.pause = pause;
  }

  /** Returns the results of the order's committed xT, or nothing if the relayer refuses it. */
  Optional<List<LegReport>> relay(SignedOrder order) throws InterruptedException {
    var refused = false;
    while (!refused) {
      try {
        var begin = System.nanoTime();
        var xt = requireNonNull(network.relayer().relay(order).getBody()).xtId();
        answered.add(System.nanoTime() - begin);
        var results = follow(xt);
        if (results.isPresent()) {
          return results;
        }
      } catch (ApiException.Refused e) {
        var problem = e.problem();
        count("refused with %d %s".formatted(problem.status(), problem.name()), problem.detail());
        refused = !e.isTemporary();
      } catch (ApiException.Unreachable e) {
        count("no answer", String.valueOf(e.getCause()));
      }
      Thread.sleep(pause);
    }
    return Optional.empty();
  }

  /** Returns how often each kind of failure has happened since the last call. */
  synchronized SortedMap<String, Integer> takeFailures() {
    var taken = new TreeMap<>(failures);
    failures.clear();
    return taken;
  }

  /** The results usually come with {@code COMMITTED}, and otherwise with a correction. */
  private Optional<List<LegReport>> follow(XtId xt) {
    try {
      var ends = network.events(xt).filter(it -> resultsOf(it).isPresent() || hasFailed(it));
      var end = requireNonNull(ends.blockFirst());
      if (hasFailed(end)) {
        count("xT " + end.status(), end.reason() == null ? "" : end.reason().summary());
      }
      return resultsOf(end);
    } catch (ApiException.Refused e) {
      // The relayer has taken the order, so it may still commit.
      count("no event stream", e.problem().detail());
      return Optional.empty();
    }
  }

  private static Optional<List<LegReport>> resultsOf(EventReport event) {
    return Optional.ofNullable(event.results()).filter(legs -> !legs.isEmpty());
  }

  private static boolean hasFailed(EventReport event) {
    return event.hasEnded() && !event.status().wasCommitted();
  }

  /** One problem has several causes, which its words tell apart once their numbers are gone. */
  private synchronized void count(String name, String words) {
    failures.merge(name + ": " + words.replaceAll("0x\\p{XDigit}+|\\d+", "#"), 1, Integer::sum);
  }
}
