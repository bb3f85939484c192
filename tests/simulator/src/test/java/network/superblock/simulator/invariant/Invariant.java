package network.superblock.simulator.invariant;

import java.util.function.Supplier;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.kafka.Signed;

/** One thing that must hold. It is told what happens, when it happens, and objects at once. */
abstract class Invariant {

  private final String name;

  Invariant(String name) {
    this.name = name;
  }

  /** A record of the current leader stands in the slot topic. */
  void recorded(SlotRecord record) {}

  /** A vote, a withdrawal or a claim stands in the vote topic. */
  void voted(Signed signed) {}

  /** A block, a candidate block or a claim stands in the block topic. */
  void sent(Signed signed) {}

  /** A verdict stands in its topic. */
  void validated(BlockVerdict verdict) {}

  /** A block is the head of its rollup's client. */
  void adopted(ExecutedBlock block) {}

  /** The history is over, and its last slots had no fault. */
  void ended() {}

  final void require(boolean holds, Supplier<String> otherwise) {
    if (!holds) {
      throw new Violation(name, otherwise.get());
    }
  }

  static String on(ChainId chain, Object what) {
    return "chain " + chain + ": " + what;
  }
}
