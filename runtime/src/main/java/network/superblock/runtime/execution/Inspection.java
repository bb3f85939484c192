package network.superblock.runtime.execution;

import java.util.List;
import network.superblock.protocol.ethereum.CallFrame;
import network.superblock.protocol.ethereum.Receipt;

/**
 * The results of a block's transactions.
 *
 * @param receipts one for each transaction
 * @param traces the call of each transaction, with those that it made
 * @param proof the account that was asked for, under the block's state root
 */
public record Inspection(List<Receipt> receipts, List<CallFrame> traces, AccountProof proof) {

  public Inspection {
    receipts = List.copyOf(receipts);
    traces = List.copyOf(traces);
  }
}
