package network.superblock.bench.report;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/**
 * Describes the machine that ran the benchmarks.
 *
 * @param loadBefore the one-minute load average before the run
 */
public record Machine(int cores, long memoryMiB, String system, String jdk, double loadBefore) {
  public static Machine current() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return new Machine(
        system.getAvailableProcessors(),
        system.getTotalMemorySize() >> 20,
        system.getName() + " " + system.getArch(),
        Runtime.version().toString(),
        system.getSystemLoadAverage());
  }

  public String describe() {
    return "%d cores, %d MiB, %s, JDK %s, load %.2f"
        .formatted(cores, memoryMiB, system, jdk, loadBefore);
  }
}
