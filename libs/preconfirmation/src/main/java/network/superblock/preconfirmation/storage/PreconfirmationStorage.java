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
 * Stores one chain. Its methods block; one thread writes and any may read. Each write but pruning
 * is atomic, and durable when it returns. A write that throws {@code SdkException.Storage} may have
 * happened, and is safe to repeat.
 */
public interface PreconfirmationStorage {

  /**
   * Stores a valid commitment and its list, moves the head, and removes it from the pending ones.
   * It refuses a signer that has signed another commitment for the same block and slot.
   */
  CommitmentWrite storeCommitment(KnownCommitment commitment, Optional<RawTxList> list);

  /** Keeps a valid commitment that came without its list. */
  default CommitmentWrite storeCommitment(KnownCommitment commitment) {
    return storeCommitment(commitment, Optional.empty());
  }

  Optional<KnownCommitment> commitment(Hash32 hash);

  /** Returns the head's ancestors from a block on, in order. */
  List<KnownCommitment> commitments(UInt256 from, int most);

  /**
   * Returns every commitment from a block on, by number and slot: parents before their children.
   */
  List<KnownCommitment> allFrom(UInt256 from);

  /** Removes commitments or makes them pending. Their lists stay. */
  void rewind(ReorgChanges rewind);

  /** Returns the commitment of the highest block below this one. */
  Optional<KnownCommitment> latestBelow(UInt256 blockNumber);

  /** Stores a transaction list. To make room, it evicts lists that no commitment names. */
  TxListWrite storeTxList(RawTxList txList, Instant now);

  Optional<ByteString> txList(Hash32 hash);

  /** Lists that commitments name and that are not here, those of the lowest blocks first. */
  List<Hash32> missingTxLists(int most);

  /**
   * Returns the highest commitment of the latest slot, or {@link PreconfHead#NONE}. If a later slot
   * rebuilds a lower block, that block is the head.
   */
  PreconfHead head();

  default UInt256 confirmedNumber() {
    return confirmedTip().map(ConfirmedTip::blockNumber).orElse(UInt256.ZERO);
  }

  Optional<ConfirmedTip> confirmedTip();

  /** Sets the tip. A head below it is raised to it. */
  void setConfirmedTip(ConfirmedTip tip);

  /** Whether this message was seen recently. It never fails, because it answers from memory. */
  boolean hasSeen(MessageId id, Instant now);

  void markSeen(MessageId id, Instant until);

  /**
   * Stores a pending commitment. One that is pending already keeps its place in the order. Above
   * the total limit or the peer's share, the oldest is dropped.
   */
  void addPending(PendingCommitment pending);

  /**
   * Returns the pending commitments with this parent. This query and the next two sort by block
   * number.
   */
  List<PendingCommitment> pendingChildren(Hash32 parent);

  /** Returns the commitments whose parent is now stored or is the confirmed tip. */
  List<PendingCommitment> pendingReady(int most);

  List<PendingCommitment> pendingSchedule(int skipped, int most);

  void removePending(KnownCommitment commitment);

  /** Deletes pending commitments that are older than a time or not above a block. */
  void prunePending(Optional<UInt256> upTo, Instant since);

  void addEvidence(Equivocation equivocation);

  /** Lists the equivocations, the latest first. */
  List<Equivocation> evidence(int most);

  /** Deletes commitments below a block, and unused lists. Promises stay until their slot ends. */
  void prune(UInt256 below, Instant now);

  /** Forgets message ids whose time is over. */
  void pruneSeen(Instant now);

  StorageSize size();
}
