package network.superblock.superblock.publishing;

/** How far a superblock that is not final has come. */
public sealed interface L1Progress {

  /** No transaction of it was sent yet. */
  record Queued() implements L1Progress {}

  /** A transaction was sent for it, and is in no canonical L1 block. */
  record Sent() implements L1Progress {}

  record Included(L1Inclusion where) implements L1Progress {}
}
