package network.superblock.protocol.message;

import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.termination.PartnerStatement;

/** A sequencer's word that lets the leader decide a pre-committed instance. */
public sealed interface PreCommitResponse extends ProtocolMessage {

  InstanceId instance();

  ChainId from();

  /** The sequencer has read the pre-commit, and will never pre-abort the instance. */
  record Ack(InstanceId instance, ChainId from) implements PreCommitResponse {}

  /**
   * The sequencer will never ack the instance. Before a pre-commit, this counts as an abort vote.
   *
   * @param promise the partner's signed word that it has not acted on a pre-commit
   */
  record PreAbort(ChainId from, PartnerStatement promise) implements PreCommitResponse {

    @Override
    public InstanceId instance() {
      return promise.instance();
    }
  }
}
