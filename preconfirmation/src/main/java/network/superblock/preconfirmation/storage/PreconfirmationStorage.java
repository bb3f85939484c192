package network.superblock.preconfirmation.storage;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.preconfirmation.MessageId;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.protocol.Hash32;

/**
 * Stores one chain. Its methods block; one thread writes and any may read. Each write but pruning
 * is atomic, and durable when it returns. A write that throws {@code SdkException.Storage} may have
 * happened, and is safe to repeat. See preconfirmation section 6.
 */
public interface PreconfirmationStorage {

  /**
   * Keeps a valid commitment, and a list that came with it: binds its signer to this promise,
   * refers to its list, moves the head, and takes it out of what waits. A signer that is bound to
   * another promise of the same block and slot is refused.
   */
  CommitmentWrite storeCommitment(KnownCommitment commitment, Optional<RawTxList> list);

  /** Keeps a valid commitment that came without its list. */
  default CommitmentWrite storeCommitment(KnownCommitment commitment) {
    return storeCommitment(commitment, Optional.empty());
  }

  Optional<KnownCommitment> commitment(Hash32 hash);

  /** Returns the head's ancestors from a block on, in order. */
  List<KnownCommitment> commitments(UInt256 from, int most);

  /** Every commitment from a block on, by number and slot: parents before their children. */
  List<KnownCommitment> allFrom(UInt256 from);

  /** Removes commitments or makes them pending. Their lists stay. */
  void rewind(Rewind rewind);

  /** The commitment of the highest block below this one. */
  Optional<KnownCommitment> latestBelow(UInt256 blockNumber);

  /** Keeps a transaction list. Lists that no commitment names give way to it. */
  TxListWrite storeTxList(RawTxList txList, Instant now);

  Optional<ByteString> txList(Hash32 hash);

  /** Lists that commitments name and that are not here, those of the lowest blocks first. */
  List<Hash32> missingTxLists(int most);

  /**
   * The end of the chain: of the latest slot's promises the highest; {@link PreconfHead#NONE} at
   * first. A block that a later slot builds anew is the head, though blocks above it are known.
   */
  PreconfHead head();

  default UInt256 confirmedNumber() {
    return confirmedTip().map(ConfirmedTip::blockNumber).orElse(UInt256.ZERO);
  }

  Optional<ConfirmedTip> confirmedTip();

  /** Sets the tip. A head below it is raised to it. */
  void setConfirmedTip(ConfirmedTip tip);

  /** Never fails, because it answers from memory. */
  boolean hasSeen(MessageId id, Instant now);

  void markSeen(MessageId id, Instant until);

  /**
   * Keeps a commitment that waits. One that waits already keeps its place, whatever it is that it
   * waits for now. Above the total or the peer's share the oldest goes.
   */
  void addPending(PendingCommitment pending);

  /** This query and the next two sort by block number. */
  List<PendingCommitment> pendingChildren(Hash32 parent);

  /** Returns the commitments whose parent is now stored or is the confirmed tip. */
  List<PendingCommitment> pendingReady(int most);

  List<PendingCommitment> pendingSchedule(int skipped, int most);

  void removePending(KnownCommitment commitment);

  /** Deletes pending commitments that are older than a time or not above a block. */
  void prunePending(Optional<UInt256> upTo, Instant since);

  void addEvidence(Equivocation equivocation);

  /** Evidence, the latest first. */
  List<Equivocation> evidence(int most);

  /** Deletes commitments below a block, and unused lists. A promise binds until its slot ends. */
  void prune(UInt256 below, Instant now);

  /** Forgets message ids whose time is over. */
  void pruneSeen(Instant now);

  StorageSize size();
}
