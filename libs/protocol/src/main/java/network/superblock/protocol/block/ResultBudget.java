package network.superblock.protocol.block;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** Limits the total size of the execution results reported for a leg. Not thread-safe. */
public final class ResultBudget {

  /** The extra bytes counted per event log, so that a size limit also bounds empty logs. */
  private static final int LOG_OVERHEAD_BYTES = 64;

  private int left;

  public ResultBudget(int bytes) {
    this.left = bytes;
  }

  /** Deducts bytes from the size budget for xT results, or returns false if too few remain. */
  public boolean take(int bytes) {
    if (bytes > left) {
      return false;
    }
    left -= bytes;
    return true;
  }

  /** Returns the first event logs that fit the remaining byte budget, and deducts their size. */
  public List<ContractLog> takeFirst(List<ContractLog> logs) {
    var kept = new ArrayList<ContractLog>();
    for (var log : logs) {
      if (!take(LOG_OVERHEAD_BYTES + 32 * log.topics().size() + log.data().size())) {
        break;
      }
      kept.add(log);
    }
    return kept;
  }
}
