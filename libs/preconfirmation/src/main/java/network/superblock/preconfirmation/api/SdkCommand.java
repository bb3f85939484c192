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
 * A command to a preconfirmation node.
 *
 * @param <R> the result type
 */
public sealed interface SdkCommand<R> {

  record PublishCommitment(SignedCommitment commitment) implements SdkCommand<PublishReceipt> {}

  record PublishTxList(RawTxList txList) implements SdkCommand<PublishReceipt> {}

  /** Gossips a block's transactions, then its preconfirmation; neither if one is invalid. */
  record PublishBlock(SignedCommitment commitment, RawTxList txList)
      implements SdkCommand<PublishReceipt> {}

  /** Requests the head block from the given peer, or from any peer of the chain if empty. */
  record RequestHead(Optional<PeerId> peer) implements SdkCommand<PreconfHead> {}

  record RequestCommitments(Optional<PeerId> peer, CommitmentsRequest request)
      implements SdkCommand<CommitmentsPage> {}

  record RequestTxList(Optional<PeerId> peer, Hash32 hash) implements SdkCommand<RawTxList> {}

  /** Sets the last block that L1 has confirmed. */
  record UpdateHead(ConfirmedTip tip) implements SdkCommand<ConfirmedTip> {}

  /** Starts fetching missed preconfirmations. Send it once the execution client is in sync. */
  record StartCatchUp() implements SdkCommand<HeadSyncStatus> {}

  /**
   * Revalidates the preconfirmations from the given block number onwards, after an L1 reorg. If the
   * reorg has lowered the last block confirmed on L1, report that first with {@link UpdateHead}.
   */
  record NoticeReorg(UInt256 from) implements SdkCommand<UInt256> {}
}
