package network.superblock.sequencer.kafka;

import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.VoteSignatures;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.superblock.HeadDomain;
import network.superblock.sequencer.domain.api.SequencerSignatures;
import network.superblock.service.lifecycle.UnavailableException;
import org.springframework.stereotype.Component;

/** Checks signatures on votes and chain heads against the L1 key registry. Thread-safe. */
@Component
public final class RegisteredSignatures implements SequencerSignatures {

  private final KeyRing registry;
  private final VoteSignatures votes;
  private final HeadDomain heads;

  public RegisteredSignatures(NetworkId network, KeyRing registry) {
    this.registry = registry;
    this.votes = new VoteSignatures(network);
    this.heads = new HeadDomain(network);
  }

  @Override
  public boolean isVoteOf(ChainId chain, Hash32 statement, Bytes signature) {
    return isKeyOf(new Sender.Sequencer(chain), votes.signerOf(statement, signature));
  }

  @Override
  public boolean isHeadOf(ChainId chain, BlockRef block, HeadSignature head) {
    return isKeyOf(new Sender.Sequencer(chain), heads.signerOf(chain, block, head));
  }

  @Override
  public boolean isLeaders(Hash32 statement, Bytes signature) {
    // The registry lists the keys of a role, whichever replica holds them.
    return isKeyOf(
        new Sender.Publisher(Role.SLOT_SERVICE, "any"), votes.signerOf(statement, signature));
  }

  /**
   * Reloads the L1 key registry if a commit contains a vote with an unknown key. Another rollup may
   * just have rotated its key, and rejecting a valid commit would break atomicity. Blocks, so call
   * it only on a Kafka reader thread.
   *
   * @param l1Block the finalized L1 block at which the publisher read the registry for this slot
   * @throws UnavailableException if L1 does not respond, or has not finalized that block yet
   */
  void refreshVoterKeys(InstanceId instance, List<XtId> xts, CommitProof proof, long l1Block) {
    var bundle = Bundle.hashOf(proof.votes().keySet(), xts);
    if (proof.votes().entrySet().stream()
        .allMatch(vote ->
            isVoteOf(
                vote.getKey(),
                vote.getValue().statement(instance, vote.getKey(), bundle),
                vote.getValue().signature()))) {
      return;
    }
    registry.refresh();
    if (!registry.hasReached(l1Block)) {
      throw new UnavailableException("the L1 node has not finalized block " + l1Block + " yet");
    }
  }

  /** Returns whether the L1 registry recently listed the signer as the sender's key. */
  private boolean isKeyOf(Sender sender, Optional<Address> signer) {
    try {
      return signer.filter(registry.recent().keysOf(sender)::contains).isPresent();
    } catch (UnavailableException _) {
      // Only a partner's call can come before the registry has been read.
      return false;
    }
  }
}
