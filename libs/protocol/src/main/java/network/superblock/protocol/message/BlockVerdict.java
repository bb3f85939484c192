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
import network.superblock.protocol.mailbox.Digests;
import network.superblock.protocol.message.block.BrokenXt;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.LegResult;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.block.PairChanges;

/** The block store's verdict on a block or a candidate block, or its word on an OP chain. */
public sealed interface BlockVerdict extends ProtocolMessage {

  ChainId chain();

  /** Returns the hash of the block that the verdict is about. */
  Hash32 hash();

  /**
   * The block is valid, stored, and from now on the rollup's last accepted one.
   *
   * @param head the block; its mailbox holds the roots that it changed
   * @param xts the instances whose xTs it holds, in the order of the log
   * @param rewinds how many rewinds of the rollup came before it
   * @param results those of its xTs that may have run otherwise than in their candidate block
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

    /** Accepts a block without giving any results. */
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

    /** Accepts a block of a rollup that has never rewound, in which only xTs change the mailbox. */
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
   * @param vote the number of the vote that stands for it
   * @param digests what its receipts show that the instance sent to each other participant and
   *     consumed from it: a vote that says anything else does not count
   * @param results those of the instance's xTs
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

    /** Accepts a candidate block without giving any results. */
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

  /**
   * The block store has dropped an OP rollup's blocks above {@code head}.
   *
   * @param head from now on the last accepted block, with all of its mailbox's roots
   * @param rewinds counts the rollup's rewinds, this one included
   * @param lost the xTs of the dropped blocks, which are outstanding again
   * @param disturbed the peers whose roots will not come out the same when the xTs are back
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
   * Committed xTs of one instance will never be in the chain of an OP rollup, or of a rollup that
   * has left. Each pair of the participants is suspended.
   *
   * @param hash the dropped block or the candidate block in which the xTs ran first
   * @param isWhole whether the rollup owes nothing more of the instance. If not, the verdict that
   *     accepts the rest follows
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

  /** Says how thoroughly the block was checked. */
  enum CheckedBy {
    /** Header, receipts and mailbox proofs agree; the state itself is the sequencer's claim. */
    EVIDENCE,
    /** A second execution client has executed the block as well. */
    VERIFYING_CLIENT
  }
}
