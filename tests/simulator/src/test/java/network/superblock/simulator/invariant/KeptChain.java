package network.superblock.simulator.invariant;

import static java.util.Comparator.comparing;
import static java.util.Comparator.naturalOrder;
import static java.util.function.BinaryOperator.maxBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.L2Block;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.kafka.Signed;

/**
 * Each new head of a standalone rollup's client descends from the last block that its rollup has
 * sent.
 */
final class KeptChain extends Invariant {

  private final Blocks blocks;
  private final Set<ChainId> opStack;
  private final Map<ChainId, ExecutedBlock> highest = new HashMap<>();
  private final Map<ChainId, Term> terms = new HashMap<>();

  KeptChain(Blocks blocks, Set<ChainId> opStack) {
    super("no rollup loses a block that it has sent");
    this.blocks = blocks;
    this.opStack = opStack;
  }

  @Override
  void sent(Signed signed) {
    var last = terms.merge(signed.signer(), signed.term(), maxBy(naturalOrder()));
    if (signed.message() instanceof L2Block block
        && signed.term().equals(last)
        && !opStack.contains(block.chain())) {
      highest.merge(
          block.chain(), blocks.of(block.hash()), maxBy(comparing(ExecutedBlock::number)));
    }
  }

  @Override
  void adopted(ExecutedBlock head) {
    var sent = highest.getOrDefault(head.chain(), head);
    require(
        blocks.isInChainOf(head, sent), () -> on(head.chain(), "drops its block " + sent.ref()));
  }
}
