package network.superblock.preconfirmation.storage;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;

/**
 * Stores one chain's preconfirmations. Methods block; one thread writes and any may read. Every
 * write except pruning is atomic, and durable on return. A write that throws {@code
 * SdkException.Storage} may have been applied, and is safe to retry.
 */
public interface PreconfirmationStorage {

  /**
   * Stores a valid preconfirmation and its transaction list, removes it from the pending set, and
   * updates the head. Rejects it if its signer has signed another for the same block and slot.
   */
  CommitmentWrite storeCommitment(KnownCommitment commitment, Optional<RawTxList> list);

  /** Stores a valid preconfirmation that arrived without its block's transaction list. */
  default CommitmentWrite storeCommitment(KnownCommitment commitment) {
    return storeCommitment(commitment, Optional.empty());
  }

  Optional<KnownCommitment> commitment(Hash32 hash);

  /** Returns the canonical chain's preconfirmations from a block number on, in order. */
  List<KnownCommitment> commitments(UInt256 from, int limit);

  /** Returns all preconfirmations from a block number on, ordered by number and slot. */
  List<KnownCommitment> allFrom(UInt256 from);

  /**
   * Deletes the preconfirmations that an L1 reorg invalidated, and buffers those that must be
   * validated again. The transaction lists of both are kept.
   */
  void rewind(ReorgChanges rewind);

  /** Returns the preconfirmation of the highest block below the given block number. */
  Optional<KnownCommitment> latestBelow(UInt256 blockNumber);

  /** Stores a block's transaction list. When full, evicts lists without a preconfirmation. */
  TxListWrite storeTxList(RawTxList txList, Instant now);

  Optional<ByteString> txList(Hash32 hash);

  /** Returns the hashes of preconfirmed blocks' missing transaction lists, in block order. */
  List<Hash32> missingTxLists(int limit);

  /**
   * Returns the head: the highest block of the latest slot that has preconfirmations, or {@link
   * PreconfHead#NONE} if there are none.
   */
  PreconfHead head();

  default UInt256 confirmedNumber() {
    return confirmedTip().map(ConfirmedTip::blockNumber).orElse(UInt256.ZERO);
  }

  Optional<ConfirmedTip> confirmedTip();

  /** Sets the last block confirmed on L1, and advances the head to it if the head is lower. */
  void setConfirmedTip(ConfirmedTip tip);

  /** Returns whether a gossip message was seen recently. Reads only memory, so never fails. */
  boolean hasSeen(MessageId id, Instant now);

  void markSeen(MessageId id, Instant until);

  /**
   * Buffers a preconfirmation that cannot be validated yet, evicting the oldest if the total or
   * per-peer limit is exceeded. Adding it again does not change its eviction order.
   */
  void addPending(PendingCommitment pending);

  /** Returns the buffered preconfirmations that wait for the given parent, by block number. */
  List<PendingCommitment> pendingChildren(Hash32 parent);

  /**
   * Returns the buffered preconfirmations that can now be validated, because their parent is stored
   * or is the last block confirmed on L1.
   */
  List<PendingCommitment> pendingReady(int limit);

  List<PendingCommitment> pendingSchedule(int skipped, int limit);

  void removePending(KnownCommitment commitment);

  /**
   * Deletes stale entries from the buffer of preconfirmations that await validation.
   *
   * @param upTo entries with this block number or a lower one are deleted
   * @param since entries that arrived before this time are deleted
   */
  void prunePending(Optional<UInt256> upTo, Instant since);

  void addEvidence(Equivocation equivocation);

  /** Lists the stored proofs that a signer preconfirmed conflicting blocks, latest first. */
  List<Equivocation> evidence(int limit);

  /**
   * Deletes preconfirmations below a block number, and unused transaction lists. Remembers what
   * each signer has signed until its slot ends, so that equivocation is still detected.
   */
  void prune(UInt256 below, Instant now);

  /** Deletes expired message ids from the seen cache. */
  void pruneSeen(Instant now);

  StorageSize size();
}
