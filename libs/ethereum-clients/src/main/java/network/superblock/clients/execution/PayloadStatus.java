package network.superblock.clients.execution;

/** An execution client's verdict on a block. */
public sealed interface PayloadStatus {

  /** The execution client has executed the block, and confirmed every root in its header. */
  record Valid() implements PayloadStatus {}

  /**
   * The execution client found the block invalid, for example because a root is wrong.
   *
   * @param reason the client's error message
   */
  record Invalid(String reason) implements PayloadStatus {}

  /**
   * The client cannot validate the block yet, so its validity is unknown.
   *
   * @param remedy what the client lacks, and what to do
   */
  record Syncing(String remedy) implements PayloadStatus {}
}
