package network.superblock.superblock.domain;

/** How far a superblock that is not final has come. */
public sealed interface SuperblockProgress {

  /** No transaction of it was sent yet. */
  record Queued() implements SuperblockProgress {}

  /** A transaction was sent for it, and is in no canonical L1 block. */
  record Sent() implements SuperblockProgress {}

  record Included(L1Inclusion where) implements SuperblockProgress {}
}
