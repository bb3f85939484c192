package network.superblock.superblock.domain;

import java.util.List;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.superblock.SuperblockHeader;

/** The next step in sending superblocks to L1. */
public sealed interface PublishingAction {

  /**
   * Sign a transaction, store it, send it.
   *
   * @param headers the superblocks that it publishes, in order
   * @param ordinal counts the transactions of this nonce from 1
   */
  record Publish(List<SuperblockHeader> headers, Nonce nonce, int ordinal, GasFee fee)
      implements PublishingAction {}

  /** Send a stored transaction again as it is: a node that knows it says so. */
  record Resend(PublishAttempt attempt) implements PublishingAction {}

  /** The fees on L1 are above the cap. Wait and report it. */
  record WaitForFees(SuperblockNumber superblock, GasMarket market) implements PublishingAction {}
}
