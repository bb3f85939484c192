package network.superblock.bench.network;

import java.util.Map;

/**
 * Gives a JVM the options that a service has in a pod of the Helm chart.
 *
 * <p>A devnet starts its services with flags for a quick start, and an older checkout cannot be
 * told otherwise. But child processes inherit {@code _JAVA_OPTIONS}, which overrides their command
 * line. So both builds of a comparison get the same options in the same way.
 */
public final class ChartJvm {

  private static final String CHART =
      "-XX:+UseG1GC -XX:MaxRAMPercentage=70 -XX:+ExitOnOutOfMemoryError"
          + " -XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.25"
          + " -XX:ReservedCodeCacheSize=240m -XX:+UseTransparentHugePages";

  // A pod may use this much memory, and the heap gets 70 % of it. The ratios are the image's.
  private static final String POD =
      "-XX:MaxRAM=1536m -Xmx1076m -XX:MinHeapFreeRatio=70 -XX:MaxHeapFreeRatio=80";

  // These flags take back those of a quick start.
  private static final String DEFAULTS =
      "-XX:G1HeapRegionSize=1m -XX:G1ConcRefinementThreads="
          + Math.min(8, Runtime.getRuntime().availableProcessors());

  public static final Map<String, String> ENVIRONMENT =
      Map.of("_JAVA_OPTIONS", String.join(" ", CHART, POD, DEFAULTS));

  private ChartJvm() {}
}
