package network.superblock.sequencer.domain.opstack;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;

/**
 * Finds the blocks without xTs that a reorg dropped before this process started. The block store
 * names only the lost blocks with xTs, so this class follows their parent hashes back to the chain
 * or to another block with xTs.
 */
final class LostAncestors {

  /** How far below the processed blocks a search goes. Each block costs up to two requests. */
  private static final int MAX_DEPTH = 1024;

  /** The search for the ancestors of one lost block. */
  private static final class Search {
    /** The ancestors that are not replayed yet, oldest first. */
    final Deque<BlockRef> found = new ArrayDeque<>();

    /** The next block to examine; empty once the search has ended. */
    Optional<BlockRef> next;

    Search(Optional<BlockRef> first) {
      this.next = first;
    }
  }

  private final FollowedChain chain;
  private final Function<BlockRef, Optional<L2Block>> blocks;
  private final Map<BlockRef, Search> searches = new HashMap<>();

  /** The canonical blocks below those that this process has followed. */
  private final TreeMap<BlockNumber, BlockRef> older = new TreeMap<>();

  LostAncestors(FollowedChain chain, Function<BlockRef, Optional<L2Block>> blocks) {
    this.chain = chain;
    this.blocks = blocks;
  }

  /** Returns the blocks to replay before a lost block; empty until its search has ended. */
  Optional<List<BlockRef>> of(BlockRef lost) {
    return Optional.ofNullable(searches.get(lost))
        .filter(search -> search.next.isEmpty())
        .map(search -> List.copyOf(search.found));
  }

  /**
   * Continues a lost block's search through the cached blocks. Returns the block that it lacks.
   *
   * @param isFirst whether no earlier block awaits its replay
   */
  Optional<BlockRef> search(BlockRef lost, boolean isFirst) {
    // If the lost block's own height is next, the last process has replayed its ancestors. Doing so
    // again would change the timestamp of its xTs.
    var isNext = isFirst && lost.number().equals(chain.tip().number().next());
    var search =
        searches.computeIfAbsent(
            lost, _ -> new Search(isNext ? Optional.empty() : Optional.of(lost)));
    while (search.next.isPresent()) {
      var ref = search.next.get();
      var block = blocks.apply(ref);
      if (block.isEmpty()) {
        return Optional.of(ref);
      }
      var parent = block.get().parent();
      var isAncestor = !ref.equals(lost);
      if (isAncestor && !block.get().includedXts().isEmpty()) {
        search.next = Optional.empty();
        break;
      }
      var isTooDeep = chain.base().number().value() - parent.number().value() > MAX_DEPTH;
      var lacking = isTooDeep ? Optional.<BlockRef>empty() : readChainDownTo(parent.number());
      if (lacking.isPresent()) {
        return lacking;
      }
      if (isAncestor) {
        search.found.addFirst(ref);
      }
      search.next = isTooDeep || isCanonical(parent) ? Optional.empty() : Optional.of(parent);
    }
    return Optional.empty();
  }

  /** Learns the canonical blocks down to a height. Returns the block that it lacks for that. */
  private Optional<BlockRef> readChainDownTo(BlockNumber height) {
    var base = chain.base();
    older.put(base.number(), base);
    while (height.compareTo(base.number()) < 0 && !older.containsKey(height)) {
      var lowest = requireNonNull(older.ceilingEntry(height)).getValue();
      var parent = blocks.apply(lowest).map(L2Block::parent);
      if (parent.isEmpty()) {
        return Optional.of(lowest);
      }
      older.put(parent.get().number(), parent.get());
    }
    return Optional.empty();
  }

  private boolean isCanonical(BlockRef block) {
    return block.number().compareTo(chain.base().number()) > 0
        ? chain.contains(block)
        : block.equals(older.get(block.number()));
  }

  /** Notes that the chain has these blocks' transactions again. */
  void replayed(Collection<BlockRef> done) {
    searches.values().forEach(search -> search.found.removeAll(done));
  }

  void clear() {
    searches.clear();
    older.clear();
  }
}
