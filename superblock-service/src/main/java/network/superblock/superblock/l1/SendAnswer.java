package network.superblock.superblock.l1;

/** A node's answer to a transaction. */
public sealed interface SendAnswer {

  /** The node has it. */
  record Taken() implements SendAnswer {}

  /** The node does not want it, in its own words. */
  record Refused(String reason) implements SendAnswer {}
}
