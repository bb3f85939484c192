package network.superblock.superblock.domain;

import java.util.List;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.SuperblockHeader;

/** The next step in sending superblocks to L1. */
public sealed interface PublishingAction {

  /**
   * Signs, stores and sends an L1 transaction.
   *
   * @param headers the superblocks to publish, in order
   * @param ordinal 1 for the first transaction with this nonce, and one more for each replacement
   */
  record Publish(List<SuperblockHeader> headers, Nonce nonce, int ordinal, GasFee fee)
      implements PublishingAction {}

  /** Rebroadcasts a stored transaction unchanged. Harmless if the node already has it. */
  record Resend(PublishAttempt attempt) implements PublishingAction {}

  /** Publishing waits, because L1's gas price is above the configured fee cap. */
  record WaitForFees(SuperblockNumber superblock, GasMarket market) implements PublishingAction {}
}
