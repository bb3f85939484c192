package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.chain.KnownBlocks;
import network.superblock.sequencer.domain.client.ClientCommand;
import network.superblock.sequencer.domain.client.ClientCommand.Adopt;
import network.superblock.sequencer.domain.client.ClientCommand.ReadBlock;

/**
 * Imports a block that the execution client lacks. It follows parent hashes back to a block that
 * the client has, then imports the missing blocks in order. To bound memory, a long gap is imported
 * in several passes, oldest blocks first.
 */
final class BlockRestorer {

  private static final int MAX_PATH_LENGTH = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final KnownBlocks known;

  /** The block that is being looked up in the execution client's canonical chain. */
  private Optional<BlockRef> unchecked = Optional.empty();

  /** The blocks that the execution client must still import, newest first. */
  private final Deque<BlockRef> path = new ArrayDeque<>();

  private Instant nextRequestAt = Instant.MIN;

  BlockRestorer(KnownBlocks known) {
    this.known = known;
  }

  boolean isIdle() {
    return unchecked.isEmpty() && path.isEmpty();
  }

  /** Returns whether the client's head is about to be replaced. */
  boolean isImporting() {
    return !path.isEmpty();
  }

  /** Starts checking whether the block is in the execution client's canonical chain. */
  void verify(BlockRef block) {
    clear();
    unchecked = Optional.of(block);
  }

  /** Starts making the block the client's head, importing it and its ancestors if needed. */
  void adopt(BlockRef block) {
    clear();
    push(block);
  }

  void clear() {
    unchecked = Optional.empty();

    path.clear();
  }

  /**
   * Returns the execution client's next command for checking or importing a lost block. Empty if
   * there is nothing to do, or the block must be fetched first.
   */
  Optional<ClientCommand> command() {
    return unchecked
        .<ClientCommand>map(block -> new ReadBlock(block.number()))
        .or(() -> next().map(Adopt::new));
  }

  /** Returns the next block to import, if it is cached. */
  Optional<L2Block> next() {
    return Optional.ofNullable(path.peekLast()).flatMap(known::find);
  }

  Optional<BlockRef> checking() {
    return unchecked;
  }

  void found() {
    unchecked = Optional.empty();
  }

  void adopted(BlockRef block) {
    if (isAdopting(block)) {
      path.removeLast();
    }
    nextRequestAt = Instant.MIN;
  }

  /** Returns whether this block will be the client's head once all missing blocks are imported. */
  boolean leadsTo(BlockRef block) {
    return block.equals(path.peekFirst());
  }

  boolean isAdopting(BlockRef block) {
    return block.equals(path.peekLast());
  }

  /** Queues the block's parent to be imported first, because the execution client lacks it too. */
  void parentMissing(L2Block block) {
    if (!isAdopting(block.ref())) {
      return;
    }
    if (path.size() == MAX_PATH_LENGTH) {
      var target = path.removeFirst();
      path.removeFirst();
      path.addFirst(target);
    }
    push(block.parent());
  }

  private void push(BlockRef block) {
    path.addLast(block);
    nextRequestAt = Instant.MIN;
  }

  /** Returns the missing block to request from the block store, unless it is too soon to retry. */
  Optional<BlockRef> request(Instant now) {
    if (now.isBefore(nextRequestAt)) {
      return Optional.empty();
    }
    var missing = missing();
    if (missing.isPresent()) {
      nextRequestAt = now.plus(TIMEOUT);
    }
    return missing;
  }

  /** Returns when to retry fetching a block that the execution client lacks. */
  Optional<Instant> wakeAt() {
    return missing().map(_ -> nextRequestAt);
  }

  private Optional<BlockRef> missing() {
    return path.isEmpty() || known.find(path.getLast()).isPresent()
        ? Optional.empty()
        : Optional.of(path.getLast());
  }
}
