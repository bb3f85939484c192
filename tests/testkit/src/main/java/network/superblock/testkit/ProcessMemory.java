package network.superblock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a process's resident memory, in bytes, from Linux's {@code /proc}. */
public final class ProcessMemory {

  private ProcessMemory() {}

  /** Returns the peak resident set size of the process. */
  public static long peakOf(ProcessHandle process) {
    return read(process, "VmHWM");
  }

  /** Returns the current resident set size of the process. */
  public static long of(ProcessHandle process) {
    return read(process, "VmRSS");
  }

  private static long read(ProcessHandle process, String field) {
    try {
      var status = Files.readString(Path.of("/proc/" + process.pid() + "/status"));
      return 1024 * Long.parseLong(status.replaceFirst("(?s).*" + field + ":\\s*(\\d+).*", "$1"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
