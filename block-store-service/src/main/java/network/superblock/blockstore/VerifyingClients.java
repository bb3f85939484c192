package network.superblock.blockstore;

import java.util.function.Consumer;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.block.ChainInput;
import network.superblock.protocol.message.L2Block;

/** The second execution clients that some rollups have, to check what their sequencers built. */
public interface VerifyingClients {

  /**
   * Whether the rollup's blocks need a client's verdict: it has one, or the registry demands one.
   */
  boolean isRequiredFor(ChainId chain);

  /**
   * Has a block executed. While the client is away or syncing it is asked again. If a required
   * client is not configured, no answer comes.
   *
   * @param answer is told VALID or INVALID, on another thread
   */
  void execute(L2Block block, Consumer<ChainInput> answer);

  /** Makes an accepted block the client's head, after all that was asked before. */
  void adopt(L2Block block);
}
