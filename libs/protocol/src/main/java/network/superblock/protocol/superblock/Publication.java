package network.superblock.protocol.superblock;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.HeadSignature;

/**
 * A superblock as the settlement contract takes it. See docs/spec/settlement.md, "Signed heads".
 *
 * @param heads in the order of the leaves of the header's blocks root
 */
public record Publication(SuperblockHeader header, List<SignedHead> heads) {

  /** A rollup's head block in a superblock, with its sequencer's signature. */
  public record SignedHead(ChainId chain, BlockRef block, HeadSignature signature) {}

  public Publication {
    heads = List.copyOf(heads);
  }

  /**
   * Prepares a superblock for L1, sorting the rollups' heads as the settlement contract requires.
   *
   * @throws IllegalArgumentException if there is no head
   */
  public static Publication of(SuperblockHeader header, SortedMap<ChainId, ChainHead> heads) {
    var blocks = new TreeMap<ChainId, BlockRef>();
    var signed = new TreeMap<ChainId, SignedHead>();
    heads.forEach((chain, head) -> {
      blocks.put(chain, head.ref());
      signed.put(chain, new SignedHead(chain, head.ref(), head.signature()));
    });
    return new Publication(
        header, BlocksTree.of(blocks).chainsByLeaf().stream().map(signed::get).toList());
  }
}
