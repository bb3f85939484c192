package network.superblock.relayer.domain.escrow;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.block.BlockRef;

/**
 * Decides which of a rollup's blocks to search for the events of orders. It follows reorgs, and
 * skips the blocks whose logs the node no longer has. The caller asks for the {@link #next} step,
 * runs it, and reports the result.
 */
public final class LogSearch {

  /** The most blocks that a sequencer searches in one call. A new relayer looks back as far. */
  public static final int MAX_RANGE = 10_000;

  /**
   * The latest blocks are searched one by one, by their hashes. A client that lags behind would
   * return too few logs for a range, but a sequencer does not use one that lags by more than this.
   */
  private static final int RECENT = 8;

  /** The next step of the search, which the caller runs. */
  public sealed interface Step {}

  /** All blocks up to the head are searched. */
  public record Done() implements Step {}

  /** Undo what the blocks after this one have said, and then call {@link #rewound}. */
  public record Rewind(long height) implements Step {}

  /**
   * Read the logs of these blocks, and call {@link #advanced}, {@link #forked} or {@link #refused}.
   *
   * @param after a block that must still be in the chain, if any
   * @param isByHash whether to name the only block by its hash
   */
  public record Read(Optional<BlockRef> after, long first, long last, boolean isByHash)
      implements Step {}

  /**
   * Find out whether the node has a block's logs, and call {@link #probed}. If it lacks even the
   * head's, it has an outage, and no block is skipped.
   */
  public record Probe(long height, boolean isHead) implements Step {}

  /** Blocks that will never be searched, including both ends. */
  public record Skipped(long first, long last) {}

  private sealed interface State {}

  private record Reading() implements State {}

  private record Rewinding() implements State {}

  /** The node refuses the next block. It may refuse all of them, so the head is probed first. */
  private record Suspecting() implements State {}

  /** The oldest block that the node serves is after {@code refused}, and at most {@code served}. */
  private record Bisecting(long refused, long served) implements State {}

  private Optional<LogCursor> cursor;
  private State state;

  /** The first block that is neither searched nor skipped. */
  private long next;

  private long range = MAX_RANGE;

  /** Continues after the stored cursor, or else begins some way before the head. */
  public LogSearch(Optional<LogCursor> stored, long head) {
    this.cursor = stored;
    this.next = stored.map(it -> it.height() + 1).orElse(Math.max(0, head - MAX_RANGE));
    // The last process may have seen blocks beyond its stored cursor, which may be replaced by now.
    this.state = stored.isPresent() ? new Rewinding() : new Reading();
  }

  /** Returns the last block that was searched, with some of its ancestors. */
  public Optional<LogCursor> cursor() {
    return cursor;
  }

  public Step next(BlockRef head) {
    var top = head.number().value();
    var last = cursor.map(LogCursor::last).filter(it -> it.number().value() == next - 1);
    if (state instanceof Reading && top < next && !last.equals(Optional.of(head))) {
      forked();
    }
    return switch (state) {
      case Rewinding _ -> new Rewind(next - 1);
      case Suspecting _ -> new Probe(top, true);
      case Bisecting(var refused, var served) -> new Probe((refused + served) / 2, false);
      case Reading _ when top < next -> new Done();
      case Reading _ when top - next < RECENT -> new Read(last, next, next, true);
      case Reading _ -> new Read(last, next, Math.min(next + range - 1, top - RECENT), false);
    };
  }

  public void rewound() {
    state = new Reading();
  }

  /** Records that the blocks up to this one are searched. */
  public void advanced(BlockRef block) {
    cursor = Optional.of(cursor.map(it -> it.advance(block)).orElse(new LogCursor(List.of(block))));
    next = block.number().value() + 1;
    range = Math.min(MAX_RANGE, 2 * range);
  }

  /** Records that the last searched block has left the chain. */
  public void forked() {
    var before = Math.max(0, next - MAX_RANGE);
    cursor = cursor.flatMap(LogCursor::previous);
    next = cursor.map(it -> it.height() + 1).orElse(before);
    state = new Rewinding();
  }

  /** Records that the node has refused a read. Returns false if no other step can help now. */
  public boolean refused(Read read, boolean isTemporary) {
    if (read.last() > read.first()) {
      range = Math.max(1, (read.last() - read.first()) / 4);
    } else if (!isTemporary && !read.isByHash()) {
      state = new Suspecting();
    } else {
      return false;
    }
    return !isTemporary;
  }

  /** Records whether the node has a probed block. Returns the blocks that this gives up, if any. */
  public Optional<Skipped> probed(Probe probe, boolean isServed) {
    if (probe.isHead() && !isServed) {
      state = new Reading();
      return Optional.empty();
    }
    var known = state instanceof Bisecting it ? it : new Bisecting(next, probe.height());
    var refused = isServed ? known.refused() : probe.height();
    var served = isServed ? probe.height() : known.served();
    if (served - refused > 1) {
      state = new Bisecting(refused, served);
      return Optional.empty();
    }
    var skipped = new Skipped(next, refused);
    state = new Reading();
    next = refused + 1;
    return Optional.of(skipped);
  }
}
