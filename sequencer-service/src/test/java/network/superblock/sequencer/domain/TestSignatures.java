package network.superblock.sequencer.domain;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.block.HeadSignature;
import network.superblock.protocol.message.termination.PartnerStatement;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision.CountedVote;
import network.superblock.sequencer.domain.api.SequencerSignatures;

/** Stands in for keys: a signature is the signer's chain id, followed by what it signs. */
public final class TestSignatures implements SequencerSignatures {

  static CountedVote sign(Vote vote) {
    var ballot = (Ballot.Commit) vote.ballot();
    return new CountedVote(
        vote.number(), ballot.signed(signature(vote.from(), vote.statementWith(ballot))));
  }

  static L2Block sign(L2Block block) {
    return block.withHead(
        new HeadSignature(
            block.head().rewinds(), Hash32.ZERO, signature(block.chain(), block.hash())));
  }

  @Override
  public boolean isVoteOf(ChainId chain, Hash32 statement, Bytes signature) {
    return signature.equals(signature(chain, statement));
  }

  @Override
  public boolean isHeadOf(ChainId chain, BlockRef block, HeadSignature head) {
    return head.signature().equals(signature(chain, block.hash()));
  }

  public static PartnerStatement sign(PartnerStatement word) {
    return word.signed(signature(word.from(), word.statement()));
  }

  /** The leader's signature is the statement itself. */
  @Override
  public boolean isLeaders(Hash32 statement, Bytes signature) {
    return signature.equals(statement.bytes());
  }

  private static Bytes signature(ChainId signer, Hash32 signed) {
    return AbiWord.of(signer).bytes().concat(signed.bytes());
  }
}
