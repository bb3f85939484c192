package network.superblock.blockstore.postgres;

import java.time.Instant;
import network.superblock.blockstore.domain.ChainInput.BlockSent;
import network.superblock.blockstore.domain.ChainInput.CandidateSent;
import network.superblock.blockstore.domain.ChainInput.Sent;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * A row of the table {@code waiting}: a block that awaits its verdict. {@code vote} is a candidate
 * block's vote number, or 0 for a regular block.
 */
record WaitingBlockRow(
    ChainId chainId, Hash32 hash, int vote, Term term, Instant at, ProtocolMessage message) {

  record Key(ChainId chainId, Hash32 hash, int vote) {}

  static WaitingBlockRow of(Sent sent) {
    var block = sent.block();
    return switch (sent) {
      case BlockSent(var term, _, var at) ->
          new WaitingBlockRow(block.chain(), block.hash(), 0, term, at, block);
      case CandidateSent(var term, var candidate, var at) ->
          new WaitingBlockRow(
              block.chain(), block.hash(), candidate.vote().value(), term, at, candidate);
    };
  }

  Key key() {
    return new Key(chainId, hash, vote);
  }

  Sent sent() {
    return message instanceof CandidateBlock candidate
        ? new CandidateSent(term, candidate, at)
        : new BlockSent(term, (L2Block) message, at);
  }
}
