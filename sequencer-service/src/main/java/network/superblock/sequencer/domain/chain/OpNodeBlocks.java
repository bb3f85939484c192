package network.superblock.sequencer.domain.chain;

import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.superblock.ethereum.BlockNumber;
import network.superblock.protocol.block.BlockAttributes;
import network.superblock.sequencer.domain.api.SequencerEffect.WriteNote;
import network.superblock.sequencer.domain.api.SequencerEvent;
import network.superblock.sequencer.domain.api.SequencerInput.HeadChosen;
import network.superblock.sequencer.domain.api.SequencerInput.PayloadRequested;
import network.superblock.sequencer.domain.api.SequencerState;

/**
 * Handles op-node's calls, which only an OP rollup has in addition to {@link RollupBlocks}. See
 * docs/spec/op-stack.md, "OP Stack rollups".
 */
public interface OpNodeBlocks {

  /** Sets the attributes of the next block, unless they are for another parent. */
  void plan(BlockAttributes attributes, Instant now);

  /** Follows op-node's fork choice. */
  void onForkChoice(HeadChosen choice);

  /** Handles op-node's getPayload request. */
  void request(PayloadRequested call, Instant now);

  /** Sends the state machine the events that op-node's calls caused: a new head or a due block. */
  void raiseEvents(SequencerState state, Consumer<SequencerEvent> table, Instant now);

  /** Returns the coming blocks that take no further xT, even if they are not due yet. */
  Set<BlockNumber> closedBlocks();

  /** Returns true if this process produces blocks. Under op-conductor only the leader does. */
  boolean isSequencing();

  /** Returns true if the next getPayload may have to return the execution client's own block. */
  boolean needsClientsBlock();

  /** Returns true if op-node's new head is a block that this sequencer did not produce. */
  boolean isMadeByAnother(HeadChosen choice);

  /** Records that another process has claimed the sequencer role, and so may have voted. */
  void noteClaimOfAnother();

  /** Returns any new change to the on-disk marker that says whether a vote may be pending. */
  Optional<WriteNote> noteToWrite(SequencerState state);

  /** Records that the partner has responded to a withdrawal in the silent publisher's place. */
  void notePartnersOutcome();

  /** Returns whether no other process can have voted on the head, or added a block lately. */
  boolean isSoleProducer();

  /** Returns whether a restarted sequencer could produce blocks without first replaying Kafka. */
  boolean isAtRest();

  /** Describes for operators what the next block is waiting for, if it waits for the network. */
  Optional<String> whyHeld(SequencerState state, Instant now);
}
