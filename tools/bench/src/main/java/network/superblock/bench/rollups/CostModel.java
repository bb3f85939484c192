package network.superblock.bench.rollups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import network.superblock.bench.network.ServiceWork;
import network.superblock.bench.report.Measurement;
import network.superblock.bench.report.Results;

/**
 * Derives from the runs of one market what limits a network on other machines: the time of a
 * bundle, and the gas of a swap. See docs/performance.md, "Size a network".
 */
final class CostModel {

  /** The part of a block's gas that xTs may use by default. */
  private static final double BLOCK_SHARE = 0.5;

  /** The mean size of one run's committed bundles, and their mean time from plan to commit. */
  private record Bundle(double swaps, double millis) {}

  private final String name;
  private final Duration blockTime;
  private final Results results;
  private final List<Bundle> bundles = new ArrayList<>();

  CostModel(String name, Duration blockTime, Results results) {
    this.name = name;
    this.blockTime = blockTime;
    this.results = results;
  }

  /**
   * Reports how many of a run's plans were wasted, and how many of its swaps fit into the blocks.
   *
   * @param run the prefix of the measurement ids
   * @param work what the network has done beyond its idle work
   */
  void add(String run, ServiceWork work, int swaps) {
    var plans = work.total(ServiceWork.PLANS, "");
    var commits = work.total(ServiceWork.INSTANCES, "committed");
    if (commits == 0) {
      return;
    }
    var seconds =
        work.total(ServiceWork.PLAN_SECONDS, "") / plans
            + work.total(ServiceWork.INSTANCE_SECONDS, "committed") / commits;
    var bundle = new Bundle(swaps / commits, 1e3 * seconds);
    bundles.add(bundle);
    report(run + ".wasted", "plans without a commit", 100 * (1 - commits / plans), "%");
    results.reportProgress(
        "    %.0f plans, of which %.0f started: %s. A bundle had %.1f swaps and took %.0f ms"
            .formatted(
                plans,
                work.total(ServiceWork.INSTANCES, ""),
                work.counts().get(ServiceWork.INSTANCES),
                bundle.swaps(),
                bundle.millis()));
    var blocks = Collections.max(work.parts(ServiceWork.FULL_BLOCKS).values()) / swaps;
    var perSecond = BLOCK_SHARE / blocks / (blockTime.toMillis() / 1e3);
    report(run + ".share", "swaps that the default block share holds", perSecond, "/s");
  }

  /** Reports the least-squares line through all runs' bundles, if their sizes differ. */
  void addBundleTime() {
    var swaps = bundles.stream().mapToDouble(Bundle::swaps).average().orElse(0);
    var millis = bundles.stream().mapToDouble(Bundle::millis).average().orElse(0);
    var variance = bundles.stream().mapToDouble(it -> Math.pow(it.swaps() - swaps, 2)).sum();
    if (variance > 0) {
      var slope =
          bundles.stream().mapToDouble(it -> (it.swaps() - swaps) * (it.millis() - millis)).sum()
              / variance;
      report(name + ".bundle.fixed", "a bundle's time, fixed part", millis - slope * swaps, "ms");
      report(name + ".bundle.swap", "a bundle's time, for each swap", slope, "ms");
    }
  }

  private void report(String id, String what, double value, String unit) {
    var prefix = id.substring(0, id.lastIndexOf('.'));
    results.add(Measurement.of(id, prefix + ": " + what, value, unit));
  }
}
