package network.superblock.sequencer.domain.opstack;

import java.util.List;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.TopXt;

/** The current plan for building an OP rollup's next block. */
sealed interface BlockPlan {

  /**
   * A fallback block, whose build no user transaction can break. op-node gets it if building the
   * preferred block fails or takes too long.
   */
  sealed interface Fallback extends BlockPlan {}

  /** Use the block that the execution client built from its mempool by itself. */
  record ClientsOwn() implements Fallback {}

  /**
   * The next block's content is undecided: earlier blocks are still being read to learn which
   * committed xTs the chain lacks.
   */
  record Unknown() implements BlockPlan {}

  /** The block is the draft, which may be empty, followed by mempool transactions. */
  record WithDraft(BlockAttributes attributes, List<TopXt> draft) implements BlockPlan {}

  /** Reuse the committed candidate block as the next block, without mempool transactions. */
  record Candidate(L2Block block) implements Fallback {}

  record Restore(Repeat command) implements BlockPlan {}

  /** The block contains only deposits, because mempool transactions could break an xT. */
  record Empty(BlockAttributes attributes) implements Fallback {}
}
