package network.superblock.protocol.message.block;

import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;

/**
 * The receipts of one leg in an accepted block or candidate block. They have no status, because the
 * block store rejects a block in which a transaction of an xT fails.
 */
public record LegResult(InstanceId instance, XtId xt, List<TransactionResult> transactions) {

  public LegResult {
    transactions = List.copyOf(transactions);
  }

  /**
   * The receipt of one transaction.
   *
   * @param logs the transaction's event logs, possibly truncated
   * @param logsCut whether logs were omitted from the end of the list
   */
  public record TransactionResult(
      Hash32 hash, long gasUsed, List<ContractLog> logs, boolean logsCut) {

    public TransactionResult {
      if (gasUsed < 0) {
        throw new IllegalArgumentException("gas_used exceeds 63 bits");
      }
      logs = List.copyOf(logs);
    }
  }
}
