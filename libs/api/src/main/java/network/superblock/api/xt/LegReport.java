package network.superblock.api.xt;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** The results of a committed xT on one rollup, as its user sees them. */
public record LegReport(ChainId chainId, List<TransactionReport> transactions) {

  /**
   * The receipt of one transaction.
   *
   * @param status always "success", because an xT with a failed transaction does not commit
   * @param logsCut whether the transaction has more logs than these
   */
  public record TransactionReport(
      Hash32 hash, String status, long gasUsed, List<LogReport> logs, boolean logsCut) {}

  public record LogReport(Address address, List<Hash32> topics, Bytes data) {}
}
