package network.superblock.sequencer.domain.opstack;

import java.util.List;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.protocol.message.L2Block;
import network.superblock.sequencer.domain.client.ClientCommand.Repeat;
import network.superblock.sequencer.domain.client.TopXt;

/** How an OP rollup's next block comes about, as far as the sequencer knows now. */
sealed interface BlockPlan {

  /** No user can make such a block fail, so it can stand in for any other. */
  sealed interface Fallback extends BlockPlan {}

  /** The client's own block needs no command. */
  record ClientsOwn() implements Fallback {}

  /** The blocks before it are still being read, and they may have lost or brought back an xT. */
  record Unknown() implements BlockPlan {}

  /** The block is [draft][pool]. The draft may be empty. */
  record WithDraft(BlockAttributes attributes, List<TopXt> draft) implements BlockPlan {}

  /** As WithDraft, but the pool part must keep the bundle in doubt possible. */
  record InDoubt(WithDraft block, Doubt doubt) implements BlockPlan {}

  /** The block is the committed candidate block, which has no pool part. */
  record Candidate(L2Block block) implements Fallback {}

  record PutBack(Repeat command) implements BlockPlan {}

  /** The block holds only its deposits, because the mempool could harm an xT. */
  record Empty(BlockAttributes attributes) implements Fallback {}
}
