package network.superblock.protocol.message;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.settlement.L1BlockRef;

/**
 * A superblock's publication status on L1. Statuses include the transaction hash, because a fee
 * bump replaces the transaction. See docs/spec/settlement.md, "On L1".
 */
public sealed interface SuperblockStatus extends ProtocolMessage {

  SuperblockNumber number();

  Hash32 hash();

  /** The superblock's L1 transaction was sent, but may never be mined. */
  record Sent(SuperblockNumber number, Hash32 hash, Slot slot, Hash32 l1Transaction)
      implements SuperblockStatus {}

  /** The superblock's transaction is in an L1 block that is not final yet. */
  record Included(
      SuperblockNumber number, Hash32 hash, Slot slot, Hash32 l1Transaction, L1BlockRef l1Block)
      implements SuperblockStatus {}

  /** The L1 block that contains the superblock is final. */
  record Finalized(
      SuperblockNumber number, Hash32 hash, Slot slot, Hash32 l1Transaction, L1BlockRef l1Block)
      implements SuperblockStatus {}

  /** An L1 reorg removed the superblock, so it will be sent again. */
  record Reorged(SuperblockNumber number, Hash32 hash) implements SuperblockStatus {}
}
