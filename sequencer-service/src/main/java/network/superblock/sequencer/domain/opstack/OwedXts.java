package network.superblock.sequencer.domain.opstack;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.sequencer.domain.chain.OutstandingXts;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.CommandResponse.Unrepeatable;

/**
 * The committed xTs that are missing from an OP rollup's chain, in commit order, each with the
 * block in which it first ran. The cause may be a reorg, a late commit decision, or a block that
 * op-node built without this sequencer.
 */
final class OwedXts {

  /** The most bytes of reorged-out blocks' mempool transactions to replay in one new block. */
  private static final long MERGED_BYTES = 128 << 10;

  /** How many of the blocks that await re-execution are prefetched from the block store. */
  private static final int LOOKAHEAD = 64;

  /**
   * A block whose transactions must be re-executed because the canonical chain lacks them: either a
   * reorged-out block or a committed candidate block.
   *
   * @param xts the xTs to re-execute. A reorged-out block without xTs is replayed too, because
   *     later xTs may depend on its transactions
   */
  record Source(BlockRef block, List<XtId> xts) {}

  private final OutstandingXts outstanding;
  private final FollowedChain chain;
  private final Function<BlockRef, Optional<L2Block>> blocks;
  private final LostAncestors ancestors;

  /** The reorged-out blocks, oldest first. */
  private final Deque<Source> dropped = new ArrayDeque<>();

  /**
   * Committed xTs that cannot be restored, because re-executing them gave a different result. The
   * sequencer reports them as abandoned when it sends the block that should have included them.
   */
  private final SequencedMap<XtId, BrokenXt> failed = new LinkedHashMap<>();

  /** Whether restoring lost xTs has timed out, so the next block abandons them. */
  private boolean hasExpired;

  /**
   * Whether to believe the publisher when it reports that the chain lacks a committed xT. This
   * starts as true, because a new process has not seen the reorgs from before its start.
   */
  private boolean trustsPublisher = true;

  OwedXts(
      OutstandingXts outstanding,
      FollowedChain chain,
      Function<BlockRef, Optional<L2Block>> blocks) {
    this.outstanding = outstanding;
    this.chain = chain;
    this.blocks = blocks;
    this.ancestors = new LostAncestors(chain, blocks);
  }

  /** Records a reorged-out block. Call for the newest block first. */
  void drop(BlockRef block, List<XtId> xts) {
    dropped.addFirst(new Source(block, xts));
  }

  /**
   * Forgets the reorged-out blocks if no committed xT may depend on them. Call this only while no
   * vote is pending, because a vote from before the reorg can still commit.
   */
  void forgetUnneededBlocks() {
    if (!dropped.isEmpty() && all().isEmpty()) {
      dropped.clear();
    }
  }

  /**
   * Lists, in order, the blocks to re-execute so that the chain gets the committed xTs that it
   * lacks. The last block always contains an xT.
   */
  List<Source> all() {
    var known = new HashSet<XtId>();
    dropped.forEach(source -> known.addAll(source.xts()));
    var later = new ArrayList<Source>();
    for (var bundle : outstanding.bundles()) {
      if (bundle.xts().stream().anyMatch(chain::hasEnded)) {
        // xTs must be included in commit order. The chain has already included or abandoned an xT
        // of this bundle, so it is too late to restore any earlier bundle.
        later.clear();
      } else if (bundle.xts().stream().noneMatch(known::contains) && isTrusted(bundle)) {
        add(later, new Source(bundle.candidate(), bundle.xts()));
      }
    }
    var sources = new ArrayList<>(dropped);
    for (var source : later) {
      ancestors
          .of(source.block())
          .ifPresent(refs -> refs.forEach(ref -> sources.add(new Source(ref, List.of()))));
      sources.add(source);
    }
    while (!sources.isEmpty() && sources.getLast().xts().isEmpty()) {
      sources.removeLast();
    }
    return sources;
  }

  /**
   * From now on, restores only the xTs that this process itself saw go missing, and not those that
   * the publisher reports. A false report would keep mempool transactions out of blocks.
   */
  void stopTrustingPublisher() {
    trustsPublisher = false;
  }

  private boolean isTrusted(OutstandingXts.Outstanding bundle) {
    return trustsPublisher
        || (!bundle.wasDropped() && blocks.apply(bundle.candidate()).isPresent());
  }

  private void add(List<Source> sources, Source source) {
    var held = blocks.apply(source.block()).map(L2Block::includedXts).orElse(List.of());
    if (sources.isEmpty() || !new HashSet<>(held).containsAll(sources.getLast().xts())) {
      sources.add(source);
      return;
    }
    var xts = Stream.concat(sources.removeLast().xts().stream(), source.xts().stream());
    sources.add(new Source(source.block(), xts.toList()));
  }

  /**
   * Returns whether the block that first executed these xTs was reorged out. If so, the xTs need a
   * new block, because the old block's L1 origin may have been reorged out too.
   */
  boolean isDropped(Source source) {
    return dropped.contains(source) || outstanding.wasDropped(source.block());
  }

  /** Returns whether only the block store has reported the block's loss, without its ancestors. */
  private boolean wasLostUnseen(Source source) {
    return outstanding.wasDropped(source.block()) && !dropped.contains(source);
  }

  /**
   * Continues the search for lost blocks without xTs. Returns the next block to fetch from the
   * block store, for that search or in order to re-execute it.
   */
  Optional<BlockRef> missing() {
    var sources = all();
    for (var source : sources.subList(0, Math.min(LOOKAHEAD, sources.size()))) {
      var lacking =
          chain.isAtHead() && wasLostUnseen(source)
              ? ancestors.search(source.block(), source.equals(sources.getFirst()))
              : Optional.<BlockRef>empty();
      if (lacking.isPresent() || blocks.apply(source.block()).isEmpty()) {
        return lacking.or(() -> Optional.of(source.block()));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the command that re-executes the oldest committed xTs that the chain lacks. Empty if
   * their original block is not cached, if its lost ancestors are not known yet, or if the chain
   * has not reached its height, since a leg may depend on the block number.
   */
  Optional<Repeat> repeat(BlockAttributes attributes) {
    var sources = all();
    var first = sources.getFirst();
    var height = first.block().number().compareTo(attributes.number());
    if (height > 0 || (wasLostUnseen(first) && ancestors.of(first.block()).isEmpty())) {
      return Optional.empty();
    }
    var xts = first.xts().stream().filter(xt -> !failed.containsKey(xt)).toList();
    var later =
        height == 0
            ? List.<L2Block>of()
            : withoutXts(sources.subList(1, sources.size()), attributes.number());
    return blocks.apply(first.block()).map(block -> new Repeat(attributes, block, xts, later));
  }

  /**
   * Returns the next reorged-out blocks without xTs, up to height {@code upTo}, whose transactions
   * fit into one new block. Merging them shortens the replay, during which new mempool transactions
   * must wait.
   */
  private List<L2Block> withoutXts(List<Source> sources, BlockNumber upTo) {
    var merged = new ArrayList<L2Block>();
    var bytes = 0L;
    for (var source : sources) {
      var block = blocks.apply(source.block());
      bytes += block.map(L2Block::size).orElse(0L);
      if (block.isEmpty()
          || !source.xts().isEmpty()
          || bytes > MERGED_BYTES
          || source.block().number().compareTo(upTo) > 0) {
        break;
      }
      merged.add(block.get());
    }
    return merged;
  }

  void fail(Unrepeatable response) {
    failed.put(response.xt(), new BrokenXt(response.xt(), response.detail()));
  }

  void expire(boolean isOver) {
    hasExpired = isOver;
  }

  /** Stops trying to re-execute committed xTs that the block store has given up on. */
  void forget(Collection<XtId> xts) {
    var left =
        dropped.stream()
            .map(it ->
                new Source(it.block(), it.xts().stream().filter(xt -> !xts.contains(xt)).toList()))
            .toList();
    dropped.clear();
    dropped.addAll(left);
  }

  /**
   * Updates the list of committed xTs that the chain lacks, given a new canonical block. Returns
   * the block together with any xTs that the rollup has now given up on restoring.
   *
   * @param repeat the command that built the block, if it re-executes missing xTs
   */
  L2Block applyBlock(L2Block block, Optional<Repeat> repeat) {
    var sources = all();
    var broken = new ArrayList<BrokenXt>();
    var held = new HashSet<>(block.includedXts());
    if (hasExpired) {
      sources.stream()
          .flatMap(source -> source.xts().stream())
          .filter(xt -> !held.contains(xt))
          .forEach(xt ->
              broken.add(
                  failed.getOrDefault(
                      xt, new BrokenXt(xt, "it was not restored within max-restore"))));
      dropped.clear();
    } else if (repeat.isPresent()) {
      var first = repeat.get().first();
      first.includedXts().stream()
          .filter(xt -> failed.containsKey(xt) && !held.contains(xt))
          .map(failed::remove)
          .forEach(broken::add);
      var done = new HashSet<>(Set.of(first.ref()));
      repeat.get().later().forEach(it -> done.add(it.ref()));
      dropped.removeIf(source -> done.contains(source.block()));
      ancestors.replayed(done);
    } else {
      applyForeignBlock(block, held);
      ancestors.replayed(Set.of(block.ref()));
    }
    if (hasExpired || sources.isEmpty()) {
      failed.clear();
      ancestors.clear();
    }
    hasExpired = false;
    return block.withBroken(broken);
  }

  /**
   * Handles a block that op-node adopted without this sequencer, such as one derived from L1. If
   * the block contains reorged-out xTs, neither they nor any earlier xTs are re-executed.
   */
  private void applyForeignBlock(L2Block block, Set<XtId> held) {
    while (dropped.stream()
        .anyMatch(
            it -> it.block().equals(block.ref()) || it.xts().stream().anyMatch(held::contains))) {
      var source = dropped.removeFirst();
      var rest =
          source.xts().reversed().stream().takeWhile(xt -> !held.contains(xt)).toList().reversed();
      if (!rest.isEmpty() && rest.size() < source.xts().size()) {
        dropped.addFirst(new Source(source.block(), rest));
      }
    }
    // Skip the replay of a reorged-out block that has no xTs and is not cached. Fetching it would
    // delay the re-execution of the xTs in later blocks.
    dropped.removeIf(it ->
        it.xts().isEmpty()
            && it.block().number().compareTo(block.number()) <= 0
            && blocks.apply(it.block()).isEmpty());
  }
}
