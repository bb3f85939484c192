package network.superblock.sequencer.domain.opstack;

import java.util.function.Consumer;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * Tells the block store which block op-node has finalized. The reported height only increases, and
 * never exceeds that of the last block that the block store has accepted.
 */
final class FinalityReporter {

  private sealed interface State {}

  /** op-node has finalized no newer block since the last report to the block store. */
  private record UpToDate() implements State {}

  /** op-node has finalized this block, and the block store has not been told yet. */
  private record Unreported(BlockRef block) implements State {}

  private final ChainId chain;
  private final Consumer<ProtocolMessage> topics;
  private BlockNumber reported = new BlockNumber(0);
  private State state = new UpToDate();

  FinalityReporter(ChainId chain, Consumer<ProtocolMessage> topics) {
    this.chain = chain;
    this.topics = topics;
  }

  /** Records op-node's latest finalized block, even if it is lower than the previous one. */
  void note(BlockRef finalized) {
    state = finalized.number().compareTo(reported) > 0 ? new Unreported(finalized) : new UpToDate();
  }

  void reportUpTo(BlockNumber accepted) {
    if (state instanceof Unreported(var block) && block.number().compareTo(accepted) <= 0) {
      topics.accept(new FinalityReport(chain, block));
      reported = block.number();
      state = new UpToDate();
    }
  }
}
