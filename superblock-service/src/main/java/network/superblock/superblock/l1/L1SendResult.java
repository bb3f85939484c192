package network.superblock.superblock.l1;

/** An L1 node's response to a submitted transaction. */
public sealed interface L1SendResult {

  /** The node accepted the transaction, or already had it. */
  record Accepted() implements L1SendResult {}

  /** The L1 node rejected the transaction with this error message. */
  record Refused(String reason) implements L1SendResult {}
}
