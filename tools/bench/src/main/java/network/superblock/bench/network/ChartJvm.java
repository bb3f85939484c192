package network.superblock.bench.network;

import java.util.Map;

/**
 * The JVM options that the Helm chart gives a service with {@code optimizingCompiler: false}. A
 * benchmark gives them to all services, because they start together and share a few cores.
 *
 * <p>They are passed in {@code _JAVA_OPTIONS}, which child processes inherit and which overrides
 * their command line. So they also apply when a benchmark runs an older build for comparison.
 */
public final class ChartJvm {

  private static final String CHART =
      "-XX:+UseG1GC -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError"
          + " -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.25"
          + " -XX:ReservedCodeCacheSize=240m -XX:+UseTransparentHugePages";

  // JVM flags that imitate a Kubernetes pod: its memory limit, a heap of 70% of that limit, and the
  // container image's heap resizing settings.
  private static final String POD =
      "-XX:MaxRAM=1536m -Xmx1076m -XX:MinHeapFreeRatio=70 -XX:MaxHeapFreeRatio=80";

  // Restores the garbage collector's defaults, which the devnet's JVM flags change.
  private static final String DEFAULTS =
      "-XX:G1HeapRegionSize=1m -XX:G1ConcRefinementThreads="
          + Math.min(8, Runtime.getRuntime().availableProcessors());

  public static final Map<String, String> ENVIRONMENT =
      Map.of("_JAVA_OPTIONS", String.join(" ", CHART, POD, DEFAULTS));

  private ChartJvm() {}
}
