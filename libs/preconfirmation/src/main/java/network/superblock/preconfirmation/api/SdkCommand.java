package network.superblock.preconfirmation.api;

import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.ssz.CommitmentsPage;
import network.superblock.preconfirmation.ssz.CommitmentsRequest;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;

/**
 * A request to a node.
 *
 * @param <R> what comes back
 */
public sealed interface SdkCommand<R> {

  record PublishCommitment(SignedCommitment commitment) implements SdkCommand<PublishReceipt> {}

  record PublishTxList(RawTxList txList) implements SdkCommand<PublishReceipt> {}

  /** Publishes the list and then the commitment, or neither if one is invalid. */
  record PublishBlock(SignedCommitment commitment, RawTxList txList)
      implements SdkCommand<PublishReceipt> {}

  /** Asks one peer, or some peer of the chain. */
  record RequestHead(Optional<PeerId> peer) implements SdkCommand<PreconfHead> {}

  record RequestCommitments(Optional<PeerId> peer, CommitmentsRequest request)
      implements SdkCommand<CommitmentsPage> {}

  record RequestTxList(Optional<PeerId> peer, Hash32 hash) implements SdkCommand<RawTxList> {}

  /** Sets the last block that L1 has confirmed. */
  record UpdateHead(ConfirmedTip tip) implements SdkCommand<ConfirmedTip> {}

  /** The execution node is in sync with its chain: catch up from now on. */
  record StartCatchUp() implements SdkCommand<HeadSyncStatus> {}

  /** Validates again from this block on. Send {@link UpdateHead} first if the tip went back. */
  record NoticeReorg(UInt256 from) implements SdkCommand<UInt256> {}
}
