package network.superblock.bench.report;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;

/** Reads this JVM's processor time, which on a shared machine is steadier than wall time. */
public final class CpuTime {

  private static final double MILLI = 1e6;

  private CpuTime() {}

  /** Returns the CPU time since JVM start, in milliseconds. */
  public static double millis() {
    var system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    return system.getProcessCpuTime() / MILLI;
  }
}
