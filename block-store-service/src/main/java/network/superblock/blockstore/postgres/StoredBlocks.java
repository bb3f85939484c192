package network.superblock.blockstore.postgres;

import java.util.Optional;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.L2Block;

/** Read access to the stored blocks. Every call may block. */
public interface StoredBlocks {

  /** Finds the accepted block at the given height. */
  Optional<L2Block> accepted(ChainId chain, BlockNumber number);

  /** Returns the height of the oldest accepted block that is still kept. */
  Optional<BlockNumber> oldest(ChainId chain);

  Optional<L2Block> find(ChainId chain, Hash32 hash);
}
