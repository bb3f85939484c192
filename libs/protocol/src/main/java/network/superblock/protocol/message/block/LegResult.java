package network.superblock.protocol.message.block;

import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;

/**
 * The receipts of one xT's transactions in an accepted block or candidate block. All of these
 * transactions have succeeded, because the block store accepts no other top.
 */
public record LegResult(InstanceId instance, XtId xt, List<TransactionResult> transactions) {

  public LegResult {
    transactions = List.copyOf(transactions);
  }

  /**
   * The receipt of one transaction.
   *
   * @param logs its first logs, or all of them
   * @param logsCut whether it has more logs than these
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
