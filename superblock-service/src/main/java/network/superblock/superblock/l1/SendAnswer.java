package network.superblock.superblock.l1;

/** A node's answer to a transaction. */
public sealed interface SendAnswer {

  /** The node has it. */
  record Taken() implements SendAnswer {}

  /** The node refuses the transaction with this message. */
  record Refused(String reason) implements SendAnswer {}
}
