package network.superblock.sequencer.domain.opstack;

import java.util.List;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.TopXt;

/** The current plan for building an OP rollup's next block. */
sealed interface BlockPlan {

  /**
   * A block that no user can make fail. op-node gets it if the preferred block fails or is slow.
   */
  sealed interface Fallback extends BlockPlan {}

  /** Use the block that the execution client built by itself, which needs no command. */
  record ClientsOwn() implements Fallback {}

  /** No plan yet: earlier blocks are still being read, and may have dropped or restored an xT. */
  record Unknown() implements BlockPlan {}

  /** The block is the draft, which may be empty, followed by mempool transactions. */
  record WithDraft(BlockAttributes attributes, List<TopXt> draft) implements BlockPlan {}

  /** Like WithDraft, but without mempool transactions that conflict with the bundle in doubt. */
  record InDoubt(WithDraft block, InDoubtBundle doubt) implements BlockPlan {}

  /** The block is the committed candidate block, which has no mempool section. */
  record Candidate(L2Block block) implements Fallback {}

  record Restore(Repeat command) implements BlockPlan {}

  /** The block contains only deposits, because mempool transactions could break an xT. */
  record Empty(BlockAttributes attributes) implements Fallback {}
}
