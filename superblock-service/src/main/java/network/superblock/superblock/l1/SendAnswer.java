package network.superblock.superblock.l1;

/** An L1 node's response to a submitted transaction. */
public sealed interface SendAnswer {

  /** The node accepted the transaction, or already had it. */
  record Taken() implements SendAnswer {}

  /** The node refuses the transaction with this message. */
  record Refused(String reason) implements SendAnswer {}
}
