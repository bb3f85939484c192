package network.superblock.api.xt;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/**
 * The results of a committed xT on one rollup.
 *
 * @param transactions one receipt for each transaction, in the leg's order
 */
public record LegReport(ChainId chainId, List<TransactionReport> transactions) {

  /**
   * The receipt of one transaction.
   *
   * @param status always {@code success}, because an xT with a failed transaction does not commit
   * @param logs the logs that it emitted, in order
   * @param logsCut whether the transaction has more logs than {@code logs} shows
   */
  public record TransactionReport(
      Hash32 hash, String status, long gasUsed, List<LogReport> logs, boolean logsCut) {}

  /**
   * A log, as in an Ethereum receipt.
   *
   * @param address the contract that emitted it
   * @param topics for a Solidity event, the hash of its signature and then its indexed arguments
   * @param data the arguments that are not indexed, ABI-encoded
   */
  public record LogReport(Address address, List<Hash32> topics, Bytes data) {}
}
