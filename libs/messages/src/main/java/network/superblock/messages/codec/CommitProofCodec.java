package network.superblock.messages.codec;

import static network.superblock.messages.codec.Scalars.MAX_CHAINS;
import static network.superblock.messages.codec.Scalars.MAX_XTS;
import static network.superblock.messages.codec.Scalars.chainId;
import static network.superblock.messages.codec.Scalars.hash;
import static network.superblock.messages.codec.Scalars.instance;
import static network.superblock.messages.codec.Scalars.voteNumber;
import static network.superblock.messages.codec.Scalars.write;

import java.util.List;
import java.util.SortedMap;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.SignedVote;

/** Converts commit proofs, the signed votes for a bundle, to and from protobuf. */
final class CommitProofCodec {

  private CommitProofCodec() {}

  static RollupV1.CommitProof toWire(InstanceId instance, CommitProof proof) {
    var out = RollupV1.CommitProof.newBuilder().setInstance(write(instance));
    proof
        .votes()
        .forEach((chain, vote) -> {
          var signed =
              out.addVotesBuilder()
                  .setChainId(write(chain))
                  .setVoteNumber(vote.number().value())
                  .setCandidate(InstanceCodec.toWire(vote.candidate()))
                  .setSignature(write(vote.signature()));
          vote.exchanges()
              .forEach((peer, hash) ->
                  signed.addExchangesBuilder().setPeerChainId(write(peer)).setHash(write(hash)));
        });
    return out.build();
  }

  static SortedMap<InstanceId, CommitProof> fromWire(List<RollupV1.CommitProof> in) {
    return Scalars.map(
        in,
        MAX_XTS,
        "commits",
        proof -> instance(proof.getInstance()),
        proof ->
            new CommitProof(
                Scalars.map(
                    proof.getVotesList(),
                    MAX_CHAINS,
                    "votes",
                    vote -> chainId(vote.getChainId(), "chain_id"),
                    CommitProofCodec::fromWire)));
  }

  private static SignedVote fromWire(RollupV1.CommitProof.SignedVote in) {
    return new SignedVote(
        voteNumber(in.getVoteNumber()),
        InstanceCodec.candidate(in.hasCandidate(), in.getCandidate()),
        Scalars.map(
            in.getExchangesList(),
            MAX_CHAINS,
            "exchanges",
            exchange -> chainId(exchange.getPeerChainId(), "peer_chain_id"),
            exchange -> hash(exchange.getHash(), "hash")),
        InstanceCodec.signature(in.getSignature()));
  }
}
