package network.superblock.service.jsonrpc;

import java.util.HashMap;
import java.util.Map;

/**
 * Limits the memory of in-flight requests: their bodies, their parsed form and partial batch
 * responses. Small requests are never rejected. Thread-safe.
 */
final class RequestMemory {

  private static final long FREE = 64 << 10;
  private static final long PER_CALLER = 32 << 20;
  private static final long ALL = 96 << 20;

  private final Map<String, Long> byCaller = new HashMap<>();
  private long all;

  Lease lease(String caller) {
    return new Lease(caller);
  }

  /** One request's memory reservation. */
  final class Lease {

    private final String caller;
    private long size;
    private boolean ended;

    private Lease(String caller) {
      this.caller = caller;
    }

    /** Reserves more memory for a request. Returns false if that would exceed a limit. */
    boolean grow(long bytes) {
      synchronized (RequestMemory.this) {
        var more = charged(size + bytes) - charged(size);
        var own = byCaller.getOrDefault(caller, 0L);
        if (ended || own + more > PER_CALLER || all + more > ALL) {
          return false;
        }
        size += bytes;
        charge(more);
        return true;
      }
    }

    void end() {
      synchronized (RequestMemory.this) {
        charge(-charged(size));
        size = 0;
        ended = true;
      }
    }

    private void charge(long bytes) {
      all += bytes;
      byCaller.merge(caller, bytes, Long::sum);
      byCaller.remove(caller, 0L);
    }

    private static long charged(long size) {
      return Math.max(0, size - FREE);
    }
  }
}
