package network.superblock.relayer.domain.escrow;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;

/**
 * The last block whose logs were read, and some of its ancestors. There is one ancestor for each
 * doubling of the distance, so a reorg of any depth repeats only a small multiple of its blocks.
 *
 * @param blocks oldest first, and never empty
 */
public record LogCursor(List<BlockRef> blocks) {

  public LogCursor {
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException("a cursor needs a block");
    }
    blocks = List.copyOf(blocks);
  }

  public BlockRef last() {
    return blocks.getLast();
  }

  /** Returns the number of the last block. */
  public long height() {
    return last().number().value();
  }

  /** Moves on to a descendant of the last block. */
  public LogCursor advance(BlockRef next) {
    var distances = new HashSet<Integer>();
    var kept =
        blocks.stream()
            .filter(it ->
                distances.add(
                    Long.numberOfLeadingZeros(next.number().value() - it.number().value())));
    return new LogCursor(Stream.concat(kept, Stream.of(next)).toList());
  }

  /** Goes back to the next ancestor; empty if there is none. */
  public Optional<LogCursor> previous() {
    return Optional.of(blocks.size() - 1)
        .filter(size -> size > 0)
        .map(size -> new LogCursor(blocks.subList(0, size)));
  }
}
