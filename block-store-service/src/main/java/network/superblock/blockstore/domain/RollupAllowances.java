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
 * Limits the load that each rollup's sequencer may put on the block store. One instance limits its
 * block requests, and another its rejected blocks and its reports. Confined to one thread. See
 * docs/policy/budgets.md, "Limits for each rollup".
 */
public final class RollupAllowances {

  private final ByteAllowance.Rate rate;
  private final Map<ChainId, ByteAllowance> allowances = new HashMap<>();

  private RollupAllowances(ByteAllowance.Rate rate) {
    this.rate = rate;
  }

  /** Rate-limits a rollup's block requests to 4 MiB or 256 requests per second. */
  public static RollupAllowances forRequests() {
    return new RollupAllowances(new ByteAllowance.Rate(4 << 20, 64 << 20, 16 << 10));
  }

  /**
   * Creates the rate limiter for a sequencer's rejected or discarded blocks and its rewind and
   * finality reports: 4 MiB or 16 records per second. An honest sequencer stays below that, because
   * it resends unacknowledged blocks at most once per slot (spec rule Q10).
   */
  public static RollupAllowances forWaste() {
    return new RollupAllowances(new ByteAllowance.Rate(4 << 20, 128 << 20, 256 << 10));
  }

  public boolean isUsedUp(ChainId chain, Instant now) {
    return of(chain).isUsedUp(now);
  }

  /** Counts an operation against a rollup's rate limit, weighted by its block's size, if any. */
  public void charge(ChainId chain, Optional<L2Block> block, Instant now) {
    of(chain).charge(block.map(it -> it.size() + BlockWindow.extraBytesOf(it)).orElse(0L), now);
  }

  /** Charges a rejected or discarded block to its rollup's rate limit. */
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
