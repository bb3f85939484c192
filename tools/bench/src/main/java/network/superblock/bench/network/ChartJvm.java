package network.superblock.bench.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The JVM options that the Helm chart gives each service by default.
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

  private static final String WITH_C2 = "-XX:TieredStopAtLevel=4 -XX:CompileThresholdScaling=1";

  /** The services that the chart runs with the optimizing compiler. */
  static final List<String> OPTIMIZED =
      List.of(
          "console", "p2p-gateway", "relayer-service", "superblock-service", "xt-queue-service");

  /** The options of a service with {@code optimizingCompiler: false}. */
  public static final Map<String, String> ENVIRONMENT =
      Map.of("_JAVA_OPTIONS", String.join(" ", CHART, POD, DEFAULTS));

  private ChartJvm() {}

  /**
   * Creates a Java home whose launcher turns the optimizing compiler on for the jars of {@link
   * #OPTIMIZED}. A devnet gives all its services the same options, so only the launcher can.
   */
  static Path createHome(Path directory) throws IOException {
    var script =
        """
        #!/bin/sh
        case "$*" in %s) export _JAVA_OPTIONS="$_JAVA_OPTIONS %s" ;; esac
        exec '%s/bin/java' "$@"
        """
            .formatted(
                OPTIMIZED.stream().map("*/%s*.jar*"::formatted).collect(Collectors.joining("|")),
                WITH_C2,
                System.getProperty("java.home"));
    var java = Files.createDirectories(directory.resolve("bin")).resolve("java");
    Files.writeString(java, script);
    // A JVM that takes this directory for its home still reads these on demand.
    for (var part : List.of("conf", "lib")) {
      Files.createSymbolicLink(
          directory.resolve(part), Path.of(System.getProperty("java.home"), part));
    }
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    return directory;
  }
}
