package network.superblock.preconfirmation.api;

import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.Equivocation;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.validation.ValidationReason;

/** An event that a preconfirmation node publishes to its subscribers. */
public sealed interface SdkEvent {

  /**
   * Signals that a preconfirmation was validated and stored. Parents are signalled before their
   * children. A reorg can repeat the event, and a storage failure can lose it.
   */
  record CommitmentAccepted(KnownCommitment commitment, Origin origin) implements SdkEvent {}

  /** The gossip node has stored a block's transaction list. */
  record TxListAccepted(Hash32 hash, int size, Origin origin) implements SdkEvent {}

  /** A preconfirmation was buffered, because its parent or its slot's signer is not known yet. */
  record CommitmentPending(KnownCommitment commitment, ValidationReason reason)
      implements SdkEvent {}

  /** A peer sent an invalid message. */
  record Refused(PeerId peer, ValidationReason reason) implements SdkEvent {}

  /** A signer committed to two different blocks with the same number in one slot. */
  record EquivocationFound(Equivocation equivocation) implements SdkEvent {}

  /** The gossip node's latest preconfirmed block has changed. */
  record HeadChanged(PreconfHead head) implements SdkEvent {}

  /** The status of syncing missed preconfirmations from peers has changed. */
  record SyncChanged(HeadSyncStatus status) implements SdkEvent {}

  /** Sync is stuck: peers claim to be ahead of this node, but none serves the next block. */
  record GapFound(UInt256 local, UInt256 remote) implements SdkEvent {}

  /** The node has revalidated its preconfirmations from the given block on, after an L1 reorg. */
  record ReorgNoticed(UInt256 from) implements SdkEvent {}

  /** This node handled a peer's request. {@code protocol} is the protocol id's last segment. */
  record RequestServed(PeerId peer, String protocol, RequestOutcome outcome) implements SdkEvent {}

  /** A peer is banned until its ban expires. */
  record PeerBanned(PeerId peer) implements SdkEvent {}

  /** The subscriber was too slow and has missed events, so it should reread the node's storage. */
  record EventsMissed(long count) implements SdkEvent {}

  /** How a preconfirmation or transaction list arrived: by gossip, by request or locally. */
  enum Origin {
    GOSSIP,
    REQUEST,
    LOCAL
  }

  /** The outcome of an inbound request. Malformed and failed requests get no response. */
  enum RequestOutcome {
    SERVED,
    MALFORMED,
    FAILED
  }
}
