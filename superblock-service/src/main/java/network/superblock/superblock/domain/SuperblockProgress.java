package network.superblock.superblock.domain;

/** The publication status of a superblock that is not final yet. */
public sealed interface SuperblockProgress {

  /** No L1 transaction has been sent for the superblock yet. */
  record Queued() implements SuperblockProgress {}

  /** The superblock's transaction was sent, but is not in a canonical L1 block. */
  record Sent() implements SuperblockProgress {}

  record Included(L1Inclusion where) implements SuperblockProgress {}
}
