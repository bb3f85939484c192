package network.superblock.protocol.block;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** A byte budget shared by the results of a leg's transactions. Confined to one thread. */
public final class ResultBudget {

  /** The fixed overhead charged per log, so that the number of empty logs is bounded too. */
  private static final int LOG_OVERHEAD_BYTES = 64;

  private int left;

  public ResultBudget(int bytes) {
    this.left = bytes;
  }

  /** Deducts bytes from the budget. Returns false and deducts nothing if too few remain. */
  public boolean take(int bytes) {
    if (bytes > left) {
      return false;
    }
    left -= bytes;
    return true;
  }

  /** Returns the longest prefix of the logs that fits the budget, and deducts its size. */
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
