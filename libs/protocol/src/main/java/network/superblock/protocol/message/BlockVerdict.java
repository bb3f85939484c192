package network.superblock.protocol.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;

/**
 * The block store's verdict on a block, or its notice of a reorg, of a finalized block, or of a
 * committed xT that a rollup will never execute.
 */
public sealed interface BlockVerdict extends ProtocolMessage {

  ChainId chain();

  /** Returns the hash of the block that the verdict is about. */
  Hash32 hash();

  /**
   * The block is valid, stored, and now the rollup's accepted head.
   *
   * @param head the block, with only the mailbox roots that it changed
   * @param xts the bundle instances that the block includes, in commit order
   * @param rewinds the rollup's number of rewinds before this block
   * @param results the receipts of the legs whose results may differ from the candidate block's
   */
  record Accepted(
      ChainId chain,
      ChainHead head,
      Hash32 parentHash,
      List<InstanceId> xts,
      CheckedBy checkedBy,
      long rewinds,
      PairChanges pairs,
      List<LegResult> results)
      implements BlockVerdict {

    public Accepted {
      xts = List.copyOf(xts);
      results = List.copyOf(results);
    }

    /** Creates a verdict that accepts a block and carries no execution results of its xTs. */
    public Accepted(
        ChainId chain,
        ChainHead head,
        Hash32 parentHash,
        List<InstanceId> xts,
        CheckedBy checkedBy,
        long rewinds,
        PairChanges pairs) {
      this(chain, head, parentHash, xts, checkedBy, rewinds, pairs, List.of());
    }

    /** Creates a verdict that accepts a block of a rollup with no reorgs or mailbox root resets. */
    public Accepted(
        ChainId chain,
        ChainHead head,
        Hash32 parentHash,
        List<InstanceId> xts,
        CheckedBy checkedBy) {
      this(chain, head, parentHash, xts, checkedBy, 0, PairChanges.NONE);
    }

    @Override
    public Hash32 hash() {
      return head.hash();
    }
  }

  /**
   * The candidate block is valid and stored.
   *
   * @param vote the number of the vote that the candidate block backs
   * @param digests hashes of the mailbox messages exchanged with each other rollup, computed from
   *     the receipts. The vote counts only if it has the same hashes
   * @param results the receipts of the bundle's legs on this rollup
   */
  record CandidateAccepted(
      ChainId chain,
      InstanceId instance,
      VoteNumber vote,
      Hash32 hash,
      Digests digests,
      CheckedBy checkedBy,
      List<LegResult> results)
      implements BlockVerdict {

    public CandidateAccepted {
      results = List.copyOf(results);
    }

    /** Creates a verdict that accepts a candidate block and carries no xT execution results. */
    public CandidateAccepted(
        ChainId chain,
        InstanceId instance,
        VoteNumber vote,
        Hash32 hash,
        Digests digests,
        CheckedBy checkedBy) {
      this(chain, instance, vote, hash, digests, checkedBy, List.of());
    }
  }

  /**
   * The block or candidate block is invalid and changes nothing.
   *
   * @param reason the stable name of the violated rule
   * @param detail a human-readable explanation
   */
  record Rejected(ChainId chain, BlockRef block, String reason, String detail)
      implements BlockVerdict {

    @Override
    public Hash32 hash() {
      return block.hash();
    }

    public boolean hasReason(BlockFault fault) {
      return reason.equals(fault.label());
    }
  }

  /**
   * The block store has dropped an OP rollup's blocks above {@code head}.
   *
   * @param head the new accepted head, with all of its mailbox roots
   * @param rewinds the rollup's number of rewinds, including this one
   * @param lost the xTs of the dropped blocks, which must be included again
   * @param disturbed the rollups whose mailbox roots will differ from this rollup's even after that
   */
  record Rewound(
      ChainId chain,
      ChainHead head,
      long rewinds,
      SortedMap<InstanceId, LostBundle> lost,
      SortedSet<ChainId> disturbed)
      implements BlockVerdict {
    public Rewound {
      lost = Collections.unmodifiableSortedMap(new TreeMap<>(lost));
      disturbed = Collections.unmodifiableSortedSet(new TreeSet<>(disturbed));
    }

    @Override
    public Hash32 hash() {
      return head.hash();
    }
  }

  /**
   * An OP rollup, or a rollup that has left the network, will never execute some committed xTs of a
   * bundle. New xTs between the bundle's rollups are suspended.
   *
   * @param hash the dropped block or the candidate block in which the xTs ran first
   * @param isWhole whether this covers all of the bundle's xTs that await inclusion. If not, a
   *     verdict that accepts the remaining xTs follows
   */
  record Broken(
      ChainId chain,
      InstanceId instance,
      SortedSet<ChainId> participants,
      Hash32 hash,
      List<BrokenXt> xts,
      boolean isWhole)
      implements BlockVerdict {
    public Broken {
      participants = Collections.unmodifiableSortedSet(new TreeSet<>(participants));
      xts = List.copyOf(xts);
    }
  }

  /** An OP rollup has finalized this accepted block, so no rewind can drop it any more. */
  record Finalized(ChainId chain, BlockRef block) implements BlockVerdict {
    @Override
    public Hash32 hash() {
      return block.hash();
    }
  }

  /** How thoroughly a block was validated. */
  enum CheckedBy {
    /** The block's header, receipts and mailbox proofs agree, but it was not re-executed. */
    EVIDENCE,
    /** The block store has also re-executed the block on its own execution client. */
    VERIFYING_CLIENT
  }
}
