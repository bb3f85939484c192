package network.superblock.blockstore.domain;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.ByteAllowance;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.L2Block;

/**
 * Limits one kind of work that the block store does for each rollup. Confined to one thread. See
 * docs/policy/budgets.md, "Limits for each rollup".
 */
public final class RollupAllowances {

  private final ByteAllowance.Rate rate;
  private final Map<ChainId, ByteAllowance> allowances = new HashMap<>();

  private RollupAllowances(ByteAllowance.Rate rate) {
    this.rate = rate;
  }

  /** Limits the blocks that a rollup asks for: 4 MiB or 256 requests a second. */
  public static RollupAllowances forRequests() {
    return new RollupAllowances(new ByteAllowance.Rate(4 << 20, 64 << 20, 16 << 10));
  }

  /**
   * Limits the records that add no block to a rollup's chain: 4 MiB or 16 records a second. An
   * honest rollup loses at most a window in a slot (Q10), which is less.
   */
  public static RollupAllowances forWaste() {
    return new RollupAllowances(new ByteAllowance.Rate(4 << 20, 128 << 20, 256 << 10));
  }

  public boolean isUsedUp(ChainId chain, Instant now) {
    return of(chain).isUsedUp(now);
  }

  /** Charges a rollup for one piece of work, with the block that it concerned, if any. */
  public void charge(ChainId chain, Optional<L2Block> block, Instant now) {
    of(chain).charge(block.map(it -> it.size() + BlockWindow.extraBytesOf(it)).orElse(0L), now);
  }

  /** Charges a rollup for a block that its judge has rejected or discarded. */
  public void chargeIfWasted(ChainId chain, ChainEffect effect, Instant now) {
    if (effect instanceof ChainEffect.PublishVerdict(var block, BlockVerdict.Rejected _)) {
      charge(chain, Optional.of(block), now);
    } else if (effect instanceof ChainEffect.Discard(var block)) {
      charge(chain, Optional.of(block), now);
    }
  }

  private ByteAllowance of(ChainId chain) {
    return allowances.computeIfAbsent(chain, _ -> new ByteAllowance(rate));
  }
}
