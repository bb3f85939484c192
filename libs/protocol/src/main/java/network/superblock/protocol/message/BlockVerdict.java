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
 * A message from the block store about a rollup's chain. It accepts or rejects a block, or reports
 * a reorg, a finalized block, or a committed xT that will never execute.
 */
public sealed interface BlockVerdict extends ProtocolMessage {

  ChainId chain();

  /** Returns the hash of the block that the verdict is about. */
  Hash32 hash();

  /**
   * The block is valid, stored, and now the rollup's accepted head.
   *
   * @param head the accepted block, with those mailbox roots that it changed
   * @param xts the instance ids of the bundles in the block, in commit order
   * @param rewinds the rollup's number of rewinds before this block
   * @param results the receipts of those legs that may have executed differently than in their
   *     candidate block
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

    /** Creates a verdict that accepts a block, with a rewind count of 0 and no xT results. */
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
   * @param vote the number of the rollup's vote for which it built the candidate block
   * @param digests hashes of the block's mailbox messages, computed from its receipts. The vote
   *     counts only if it states the same hashes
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
   * The block store has dropped an OP rollup's latest blocks because of a reorg.
   *
   * @param head the new accepted head, with all of its mailbox roots
   * @param rewinds the rollup's number of rewinds, including this one
   * @param lost the xTs of the dropped blocks, which must be included again
   * @param disturbed the other rollups whose mailbox roots will disagree with this rollup's even
   *     once the lost xTs are included again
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
   * A rollup will never execute some committed xTs of a bundle, so new xTs between the bundle's
   * rollups are suspended. This happens only to an OP rollup, or one that has left the network.
   *
   * @param hash the hash of the block in which the xTs first ran: a candidate block, or a block
   *     that a reorg dropped
   * @param isWhole whether the rollup gives up all of the bundle's xTs that it has yet to include.
   *     If not, a later verdict accepts the block with the others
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
