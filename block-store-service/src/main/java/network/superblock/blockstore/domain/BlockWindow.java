package network.superblock.blockstore.domain;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.blockstore.domain.ChainState.Executing;
import network.superblock.blockstore.domain.ChainState.Known;
import network.superblock.blockstore.domain.ChainState.Unknown;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.Step;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.message.L2Block;

/**
 * Limits how many of a rollup's blocks may await a verdict, and discards the excess. An honest
 * sequencer's flow control uses the same limit, so it loses no block that it still needs. See
 * docs/policy/budgets.md, "Limits for each rollup".
 */
final class BlockWindow {

  private BlockWindow() {}

  /**
   * Evicts blocks that await a verdict until the rollup is within its count and size limits. Never
   * evicts the block that is being re-executed.
   */
  static Step<ChainState, ChainEffect> enforce(ChainState state) {
    var effects = new ArrayList<ChainEffect>();
    var rest = state;
    while (isOverfull(rest.waiting())) {
      var sent = leastNeeded(rest);
      effects.add(new ChainEffect.Discard(sent.block()));
      rest = without(rest, sent);
    }
    return new Step<>(rest, effects);
  }

  /**
   * Returns true if too many of a rollup's blocks await a verdict, by count or by bytes. The state
   * proofs attached to the blocks have a separate byte limit, because sequencers do not count them.
   */
  private static boolean isOverfull(List<Sent> waiting) {
    var blocks = waiting.stream().filter(BlockSent.class::isInstance).map(Sent::block).toList();
    return blocks.size() > BlockLimits.WINDOW
        || exceedsByteLimit(blocks.stream().mapToLong(L2Block::size))
        || exceedsByteLimit(blocks.stream().mapToLong(BlockWindow::extraBytesOf));
  }

  /**
   * Returns true if the sizes of the queued blocks, except the largest, add up to the byte limit.
   * Spec rule Q10 lets an honest sequencer exceed that limit by one block.
   */
  private static boolean exceedsByteLimit(LongStream sizes) {
    var all = sizes.summaryStatistics();
    return all.getCount() > 0 && all.getSum() - all.getMax() >= BlockLimits.WINDOW_BYTES;
  }

  /**
   * Returns the size of a block's state proofs and xT lists, which {@link L2Block#size} omits. They
   * are small unless the sequencer is malicious.
   */
  static long extraBytesOf(L2Block block) {
    var evidence = block.evidence();
    var nodes =
        Stream.concat(
            evidence.mailboxAccount().stream(),
            evidence.mailboxSlots().stream().flatMap(proof -> proof.nodes().stream()));
    return nodes.mapToLong(Bytes::size).sum()
        + 32L * (block.includedXts().size() + block.broken().size())
        + block.broken().stream().mapToLong(xt -> xt.detail().length()).sum();
  }

  /**
   * Chooses which block to evict from a full validation queue. Prefers a block that is not above
   * the accepted head, because it cannot extend the chain. Otherwise chooses the oldest.
   */
  private static Sent leastNeeded(ChainState state) {
    var queued = state instanceof Executing s ? s.known().waiting() : state.waiting();
    var blocks = queued.stream().filter(BlockSent.class::isInstance).toList();
    return state
        .asKnown()
        .flatMap(chain ->
            blocks.stream()
                .filter(sent -> sent.block().number().compareTo(chain.head().number()) <= 0)
                .findFirst())
        .orElseGet(blocks::getFirst);
  }

  private static ChainState without(ChainState state, Sent sent) {
    return switch (state) {
      case Unknown s -> new Unknown(s.chain(), s.term(), without(s.waiting(), sent));
      case Known s -> s.waitingFor(without(s.waiting(), sent));
      case Executing s ->
          new Executing((Known) without(s.known(), sent), s.sent(), s.validity(), s.fault());
    };
  }

  private static List<Sent> without(List<Sent> waiting, Sent sent) {
    var others = new ArrayList<>(waiting);
    others.remove(sent);
    return others;
  }
}
