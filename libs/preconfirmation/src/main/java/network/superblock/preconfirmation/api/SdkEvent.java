package network.superblock.preconfirmation.api;

import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.Equivocation;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.validation.ValidationReason;

/** A node's notice to its subscribers. */
public sealed interface SdkEvent {

  /**
   * A commitment is valid and stored. Parents come first. A reorg can repeat the event, and a
   * storage failure can lose it.
   */
  record CommitmentAccepted(KnownCommitment commitment, Origin origin) implements SdkEvent {}

  /** A transaction list is kept. */
  record TxListAccepted(Hash32 hash, int size, Origin origin) implements SdkEvent {}

  /** A commitment waits for its parent or the schedule. */
  record CommitmentPending(KnownCommitment commitment, ValidationReason reason)
      implements SdkEvent {}

  /** A peer brought something invalid. */
  record Refused(PeerId peer, ValidationReason reason) implements SdkEvent {}

  /** A signer promised two blocks of one number in one slot. */
  record EquivocationFound(Equivocation equivocation) implements SdkEvent {}

  /** The highest known block changed. */
  record HeadChanged(PreconfHead head) implements SdkEvent {}

  /** The status of catch-up has changed. */
  record SyncChanged(HeadSyncStatus status) implements SdkEvent {}

  /** Peers claim blocks up to {@code remote}, but none serves the one after {@code local}. */
  record GapFound(UInt256 local, UInt256 remote) implements SdkEvent {}

  /** L1 reorganised: promises from this block on are judged again. */
  record ReorgNoticed(UInt256 from) implements SdkEvent {}

  /** A peer asked this node; {@code protocol} is the last part of the protocol's name. */
  record RequestServed(PeerId peer, String protocol, RequestOutcome outcome) implements SdkEvent {}

  /** A peer is banned until its ban expires. */
  record PeerBanned(PeerId peer) implements SdkEvent {}

  /** The subscriber was too slow and missed this many events; the storage has what they told. */
  record EventsMissed(long count) implements SdkEvent {}

  /** The way by which a message reached this node. */
  enum Origin {
    GOSSIP,
    REQUEST,
    LOCAL
  }

  /** A request is dropped if it is malformed, or if the storage failed. */
  enum RequestOutcome {
    SERVED,
    MALFORMED,
    FAILED
  }
}
