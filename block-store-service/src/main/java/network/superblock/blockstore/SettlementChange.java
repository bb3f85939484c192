package network.superblock.blockstore;

import java.util.SortedMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.block.ChainHead;

/** A change in the settlement status of stored blocks. */
public sealed interface SettlementChange {

  /** A new superblock settles each listed rollup up to the given head. */
  record Built(SuperblockNumber superblock, SortedMap<ChainId, ChainHead> heads)
      implements SettlementChange {}

  /** All superblocks after {@code lastValid} are void; the next ones settle their blocks again. */
  record RolledBack(SuperblockNumber lastValid) implements SettlementChange {}

  /** The superblock's L1 block is final. */
  record Finalized(SuperblockNumber superblock) implements SettlementChange {}
}
