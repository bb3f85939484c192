package network.superblock.protocol.sequencer.opstack;

import java.util.List;
import java.util.Optional;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.sequencer.client.BlockAttributes;
import network.superblock.protocol.sequencer.client.ClientCommand.Repeat;
import network.superblock.protocol.sequencer.client.TopXt;

/** How an OP rollup's next block comes about, as far as the sequencer knows now. */
sealed interface BlockPlan {

  /** The client's own block needs no command. */
  record ClientsOwn() implements BlockPlan {}

  /** The blocks before it are still being read, and they may have lost or brought back an xT. */
  record Unknown() implements BlockPlan {}

  /** The block is [draft][pool], or else the candidate block that holds the same draft. */
  record WithDraft(BlockAttributes attributes, List<TopXt> draft, Optional<L2Block> candidate)
      implements BlockPlan {}

  /**
   * As WithDraft, but the pool part must keep the bundle in doubt possible. The draft may be empty.
   */
  record InDoubt(WithDraft block, Doubt doubt) implements BlockPlan {}

  /** The block is the candidate block, because the legs of its xTs are not at hand. */
  record Candidate(L2Block block) implements BlockPlan {}

  record PutBack(Repeat command) implements BlockPlan {}

  /** The block holds only its deposits, because the mempool may hold legs of lost xTs. */
  record Empty(BlockAttributes attributes) implements BlockPlan {}
}
