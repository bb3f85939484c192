package network.superblock.sequencer.domain.api;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.partner.TerminationRequest;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.SignedVote;

/**
 * Checks signatures against the registry on L1. Never blocks or throws. The service recovers real
 * signatures; the simulator tracks who signed what.
 */
public interface SequencerSignatures {

  /** Returns whether the rollup's sequencer signed this {@link SignedVote#statement vote hash}. */
  boolean isVoteOf(ChainId chain, Hash32 statement, Bytes signature);

  /** Returns whether the chain's sequencer has signed the block as its head. */
  boolean isHeadOf(ChainId chain, BlockRef block, HeadSignature head);

  /** Returns whether slot-service has signed this hash of a start or a pre-commit. */
  boolean isLeaders(Hash32 statement, Bytes signature);

  default boolean isSigned(PartnerStatement word) {
    return isVoteOf(word.from(), word.statement(), word.signature());
  }

  /** Returns whether a rollup's partner in a started instance has signed the request's promise. */
  default boolean isAuthentic(TerminationRequest request, ChainId chain) {
    var promise = request.promise();
    return promise.kind() == PartnerStatement.Kind.PROMISE
        && !promise.from().equals(chain)
        && isSigned(promise)
        && isLeaders(request.startStatement(chain), request.startSignature());
  }

  default boolean isSignedHead(L2Block block) {
    return isHeadOf(block.chain(), block.ref(), block.head());
  }
}
