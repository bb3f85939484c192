package network.superblock.protocol.message;

import java.util.List;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.Digests;

/** The block store's verdict on a block or a candidate block. */
public sealed interface BlockVerdict extends ProtocolMessage {

  ChainId chain();

  /** The hash of the block that was judged. */
  Hash32 hash();

  /**
   * The block is valid, stored, and from now on the rollup's last accepted one.
   *
   * @param head the block; its mailbox holds the roots that it changed
   * @param xts the instances whose xTs it holds, in the order of the log
   */
  record Accepted(
      ChainId chain, ChainHead head, Hash32 parentHash, List<InstanceId> xts, CheckedBy checkedBy)
      implements BlockVerdict {

    public Accepted {
      xts = List.copyOf(xts);
    }

    @Override
    public Hash32 hash() {
      return head.hash();
    }
  }

  /**
   * The candidate block is valid and stored.
   *
   * @param vote the number of the vote that stands for it
   * @param digests what its receipts show that the instance sent to each other participant and
   *     consumed from it: a vote that says anything else does not count
   */
  record CandidateAccepted(
      ChainId chain,
      InstanceId instance,
      VoteNumber vote,
      Hash32 hash,
      Digests digests,
      CheckedBy checkedBy)
      implements BlockVerdict {}

  /**
   * The block or candidate block is invalid and changes nothing.
   *
   * @param reason a stable name, one for each rule
   * @param detail for people
   */
  record Rejected(ChainId chain, BlockRef block, String reason, String detail)
      implements BlockVerdict {

    @Override
    public Hash32 hash() {
      return block.hash();
    }
  }

  /** Says how thoroughly the block was checked. */
  enum CheckedBy {
    /** Header, receipts and mailbox proofs agree; the state itself is the sequencer's claim. */
    EVIDENCE,
    /** A second execution client has executed the block as well. */
    VERIFYING_CLIENT
  }
}
