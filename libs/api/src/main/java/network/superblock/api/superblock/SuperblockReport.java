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
 * One superblock.
 *
 * @param refusal why it failed the check before publishing
 * @param fault why it failed a check after publishing
 * @param blocks one for each rollup that it holds a block of, by chain
 * @param includedXts in sequence order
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

  /** Its L1 transaction, and that transaction's block if it is mined. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record OnL1(Hash32 transaction, @Nullable Long blockNumber, @Nullable Hash32 blockHash) {}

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
