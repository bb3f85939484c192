package network.superblock.sequencer.domain.standalone;

import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.sequencer.domain.client.BuiltBlock;

/**
 * Lists the withheld blocks that a candidate block replaces, so that each is built again with the
 * same transactions and timestamp. They are read from the client, because an earlier process may
 * have built them.
 */
final class ReplacedBlocks {

  /** The blocks from the candidate's height up to, but not including, {@code next} are read. */
  private record Progress(BlockRef candidate, BlockNumber next) {}

  private final TreeMap<BlockNumber, MempoolRule.Replay> blocks = new TreeMap<>();
  private Optional<Progress> progress = Optional.empty();

  /** Returns the next block to read before the candidate block may replace the chain's end. */
  Optional<BlockNumber> unread(BlockRef candidate, BlockRef head) {
    var next =
        progress
            .filter(it -> it.candidate().equals(candidate))
            .map(Progress::next)
            .orElse(candidate.number());
    return Optional.of(next).filter(it -> it.compareTo(head.number()) <= 0);
  }

  /** Records the block that {@link #unread} named. A block that awaits its replay stays listed. */
  void read(BlockRef candidate, BuiltBlock block) {
    var number = block.ref().number();
    progress = Optional.of(new Progress(candidate, number.next()));
    if (!number.equals(candidate.number())) {
      blocks.putIfAbsent(number, new MempoolRule.Replay(block.ref().hash(), block.timestamp()));
    }
  }

  /** Returns the replaced block that the child of {@code head} must replay, if any. */
  Optional<MempoolRule.Replay> after(BlockRef head) {
    return Optional.ofNullable(blocks.get(head.number().next()));
  }

  /** Forgets the blocks up to the last sent block, which nothing can replace. */
  void forgetUpTo(BlockRef sent) {
    blocks.headMap(sent.number(), true).clear();
    progress = progress.filter(it -> it.candidate().number().compareTo(sent.number()) > 0);
  }
}
