package network.superblock.simulator.invariant;

import static java.util.Comparator.naturalOrder;
import static java.util.function.BinaryOperator.maxBy;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.L2Block;
import network.superblock.simulator.kafka.Signed;

/** An honest sequencer gives no evidence against itself, also across rewinds and restarts. */
final class OneHead extends Invariant {

  private record Position(ChainId chain, BlockNumber number, long rewinds) {}

  private final Map<Position, Hash32> signed = new HashMap<>();
  private final Map<ChainId, Term> terms = new HashMap<>();
  private final Set<ChainId> faulty = new HashSet<>();

  OneHead() {
    super("no rollup signs two heads with one height and one count of rewinds");
  }

  void distrust(ChainId chain) {
    faulty.add(chain);
  }

  @Override
  void sent(Signed record) {
    var last = terms.merge(record.signer(), record.term(), maxBy(naturalOrder()));
    if (record.message() instanceof L2Block block
        && record.term().equals(last)
        && !faulty.contains(block.chain())) {
      var position = new Position(block.chain(), block.number(), block.head().rewinds());
      require(
          signed.computeIfAbsent(position, _ -> block.hash()).equals(block.hash()),
          position::toString);
    }
  }
}
