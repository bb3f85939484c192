package network.superblock.protocol.block;

import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.block.ContractLog;

/** Shares a number of bytes among the results of a leg's transactions. Confined to one thread. */
public final class ResultRoom {

  /** A log counts this many bytes beside its topics and data, so empty logs are bounded too. */
  private static final int BYTES_OF_A_LOG = 64;

  private int left;

  public ResultRoom(int bytes) {
    this.left = bytes;
  }

  /** Takes this many bytes. It takes none and returns false if fewer are left. */
  public boolean take(int bytes) {
    if (bytes > left) {
      return false;
    }
    left -= bytes;
    return true;
  }

  /** Takes room for the logs up to the first one that does not fit, and returns those. */
  public List<ContractLog> takeFirst(List<ContractLog> logs) {
    var kept = new ArrayList<ContractLog>();
    for (var log : logs) {
      if (!take(BYTES_OF_A_LOG + 32 * log.topics().size() + log.data().size())) {
        break;
      }
      kept.add(log);
    }
    return kept;
  }
}
