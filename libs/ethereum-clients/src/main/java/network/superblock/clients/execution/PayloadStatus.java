package network.superblock.clients.execution;

/** An execution client's verdict on a block. */
public sealed interface PayloadStatus {

  /** The client has executed the block itself, and every root in its header is right. */
  record Valid() implements PayloadStatus {}

  /**
   * The block breaks a rule, or its builder lied about the result.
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
