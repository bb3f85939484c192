package network.superblock.sequencer.domain.api;

import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SequencerClaim;

/** A condition that an operator must look at. */
public sealed interface SequencerAlert {

  /** Another process has become this rollup's sequencer; this one must end. */
  record Replaced(SequencerClaim by) implements SequencerAlert {}

  /** The block store rejected one of our blocks. The rollup keeps it and refuses xTs (Q9). */
  record BlockRejected(BlockVerdict.Rejected verdict) implements SequencerAlert {}

  /** The publisher has announced a commit that its votes do not prove. The rollup ignores it. */
  record CommitRefused(InstanceId instance, String reason) implements SequencerAlert {}

  /** The partner has told this rollup one outcome, and the leader the other. */
  record PartnerContradicted(InstanceId instance) implements SequencerAlert {}

  /**
   * When a slot started, the publisher reported a head for this rollup that the sequencer cannot
   * accept. The sequencer keeps its own chain (Q1).
   */
  record HeadRefused(BlockRef block, String reason) implements SequencerAlert {}

  /** The publisher uses a newer protocol version. The rollup builds blocks but refuses xTs. */
  record Outdated(int publishersVersion) implements SequencerAlert {}

  /**
   * An unsupported hard fork is active or near. The rollup refuses xTs.
   *
   * @param reason the fork's name, or how it was detected
   */
  record UnknownFork(String reason) implements SequencerAlert {}

  /** L1 has settled a block of this rollup that its execution client does not have. */
  record ForeignHead(BlockRef head) implements SequencerAlert {}

  /** A command to the execution client failed. */
  record ClientFailed(String detail) implements SequencerAlert {}

  /** An OP rollup's sequencer crashed on an internal error and is being restarted. */
  record Restarted() implements SequencerAlert {}

  /** The coordinator's {@code begin} failed, so the rollup can commit no xT. */
  record MailboxFailed(String detail) implements SequencerAlert {}

  /** Canonical blocks were reorged out, so receipts that users have read may change. */
  record BlocksReplaced(BlockRef oldHead, BlockRef newHead) implements SequencerAlert {}

  /** The client lacks blocks that are not all in the journal, so block production waits. */
  record BlocksLost(BlockNumber first, BlockNumber last) implements SequencerAlert {}

  /** An OP rollup's next block is late by a whole block time. */
  record BlockLate(BlockNumber block, String reason) implements SequencerAlert {}

  /** Returns the alert's text for the status endpoint, the event stream and the log. */
  default String text() {
    return switch (this) {
      case Replaced(var claim) ->
          "the process %s has taken over the rollup".formatted(claim.process());
      case BlockRejected(var verdict) ->
          "the block store rejected block %s for %s: %s"
              .formatted(verdict.block().number(), verdict.reason(), verdict.detail());
      case CommitRefused(var instance, var reason) ->
          "the publisher's commit of instance %s is refused, because %s"
              .formatted(instance, reason);
      case PartnerContradicted(var instance) ->
          "the publisher has decided instance %s against the word of the partner, so its xTs may break"
              .formatted(instance);
      case HeadRefused(var block, var reason) ->
          "the publisher names block %s as accepted, but %s".formatted(block, reason);
      case Outdated(var version) -> "the publisher speaks the newer protocol version " + version;
      case UnknownFork(var reason) -> "the rollup takes no xT, because " + reason;
      case ForeignHead(var head) ->
          "L1 has settled block %s, which is not on the rollup's chain".formatted(head);
      case BlockLate(var block, var reason) -> "block %s is late: %s".formatted(block, reason);
      case Restarted _ -> "the sequencer has failed and starts again; see its log";
      case ClientFailed(var detail) -> "a call to the execution client failed: " + detail;
      case MailboxFailed(var detail) -> "the coordinator cannot open the mailbox: " + detail;
      case BlocksLost(var first, var last) ->
          "the execution client has lost the blocks %s to %s: new blocks wait until the network has returned them"
              .formatted(first, last);
      case BlocksReplaced(var oldHead, var newHead) ->
          "the head went back from block %s to block %s".formatted(oldHead, newHead);
    };
  }
}
