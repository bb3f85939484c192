package network.superblock.api.superblock;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import org.jspecify.annotations.Nullable;

/**
 * A superblock, which settles the rollups' blocks and their xTs together on L1.
 *
 * @param number its height; a settlement rollback frees the numbers of the superblocks that it
 *     voids
 * @param hash the Keccak-256 of the ABI-encoded {@code number}, {@code slot}, {@code parentHash},
 *     {@code blocksRoot} and {@code xtsHash}
 * @param parentHash the hash of the superblock before it
 * @param slot the slot that it was built for
 * @param blocksRoot the root of the Merkle tree of {@code blocks}
 * @param xtsHash the Keccak-256 of the ids in {@code includedXts}, concatenated
 * @param status its publication status on L1
 * @param refusal why it failed the check before publishing; absent if it did not
 * @param fault why it failed a check after publishing; absent if it did not
 * @param l1 the L1 transaction that publishes it; absent until one is sent
 * @param closedAt when its slot was closed
 * @param includedAt when the service saw it in an L1 block; absent before that, and while a reorg
 *     has taken it out
 * @param finalizedAt when the service saw that L1 block become final; absent before that
 * @param blocks the last settled block of each rollup that has new ones, in the order of their
 *     chain IDs
 * @param includedXts the xTs that it settles, in the order in which they started
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record SuperblockReport(
    SuperblockNumber number,
    Hash32 hash,
    Hash32 parentHash,
    Slot slot,
    Hash32 blocksRoot,
    Hash32 xtsHash,
    SuperblockState status,
    @Nullable String refusal,
    @Nullable String fault,
    @Nullable OnL1 l1,
    Instant closedAt,
    @Nullable Instant includedAt,
    @Nullable Instant finalizedAt,
    List<RollupBlock> blocks,
    List<XtId> includedXts) {

  /**
   * The L1 transaction that publishes a superblock.
   *
   * @param transaction its hash; another transaction may replace it until it is mined
   * @param blockNumber the L1 block that holds it; absent while none does
   * @param blockHash the L1 block's hash; present with {@code blockNumber}
   */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record OnL1(Hash32 transaction, @Nullable Long blockNumber, @Nullable Hash32 blockHash) {}

  /** The block up to which a superblock settles a rollup. */
  public record RollupBlock(ChainId chainId, BlockNumber number, Hash32 hash) {

    public static SortedMap<ChainId, BlockRef> byChain(List<RollupBlock> blocks) {
      var refs = new TreeMap<ChainId, BlockRef>();
      for (var block : blocks) {
        refs.put(block.chainId, new BlockRef(block.number, block.hash));
      }
      return refs;
    }
  }
}
