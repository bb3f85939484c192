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
   * Stores a valid commitment and its transaction list, removes it from the pending set, and
   * updates the head. Rejects it if its signer has signed another for the same block and slot.
   */
  CommitmentWrite storeCommitment(KnownCommitment commitment, Optional<RawTxList> list);

  /** Stores a valid commitment that arrived without its transaction list. */
  default CommitmentWrite storeCommitment(KnownCommitment commitment) {
    return storeCommitment(commitment, Optional.empty());
  }

  Optional<KnownCommitment> commitment(Hash32 hash);

  /** Returns the head's ancestors from a block on, in order. */
  List<KnownCommitment> commitments(UInt256 from, int limit);

  /**
   * Returns every commitment from a block on, by number and slot: parents before their children.
   */
  List<KnownCommitment> allFrom(UInt256 from);

  /** Applies a reorg: removes commitments or makes them pending, but keeps their transactions. */
  void rewind(ReorgChanges rewind);

  /** Returns the commitment of the highest block below this one. */
  Optional<KnownCommitment> latestBelow(UInt256 blockNumber);

  /** Stores a transaction list, evicting unreferenced lists if the storage is full. */
  TxListWrite storeTxList(RawTxList txList, Instant now);

  Optional<ByteString> txList(Hash32 hash);

  /** Returns the hashes of referenced but missing transaction lists, lowest block first. */
  List<Hash32> missingTxLists(int limit);

  /**
   * Returns the highest commitment of the latest slot, or {@link PreconfHead#NONE}. If a later slot
   * rebuilds a lower block, that block is the head.
   */
  PreconfHead head();

  default UInt256 confirmedNumber() {
    return confirmedTip().map(ConfirmedTip::blockNumber).orElse(UInt256.ZERO);
  }

  Optional<ConfirmedTip> confirmedTip();

  /** Sets the last block confirmed on L1, and advances the head to it if the head is lower. */
  void setConfirmedTip(ConfirmedTip tip);

  /** Returns whether the message was seen recently. Reads only memory, so it never fails. */
  boolean hasSeen(MessageId id, Instant now);

  void markSeen(MessageId id, Instant until);

  /**
   * Stores a pending commitment. Adding it again does not change its eviction order. Evicts the
   * oldest if the total or per-peer limit is exceeded.
   */
  void addPending(PendingCommitment pending);

  /** Returns a parent's pending children. Like all pending queries, it sorts by block number. */
  List<PendingCommitment> pendingChildren(Hash32 parent);

  /**
   * Returns the buffered preconfirmations that can now be validated, because their parent is stored
   * or is the last block confirmed on L1.
   */
  List<PendingCommitment> pendingReady(int limit);

  List<PendingCommitment> pendingSchedule(int skipped, int limit);

  void removePending(KnownCommitment commitment);

  /**
   * Deletes the preconfirmations awaiting validation that arrived before {@code since}, or whose
   * block number is at most {@code upTo}.
   */
  void prunePending(Optional<UInt256> upTo, Instant since);

  void addEvidence(Equivocation equivocation);

  /** Lists the equivocations, the latest first. */
  List<Equivocation> evidence(int limit);

  /**
   * Deletes commitments below a block, and unused transaction lists. The records for detecting
   * equivocation remain until their slot ends.
   */
  void prune(UInt256 below, Instant now);

  /** Deletes expired message ids from the seen cache. */
  void pruneSeen(Instant now);

  StorageSize size();
}
