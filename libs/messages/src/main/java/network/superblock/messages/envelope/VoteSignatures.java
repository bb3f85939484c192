package network.superblock.messages.envelope;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.termination.Statements;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.SignedVote;

/**
 * Signs commit votes and recovers their signers. A vote has its own signature, besides its Kafka
 * record's, so that the decision can quote it. See docs/spec/sequencer.md, "A commit proves
 * itself".
 */
public final class VoteSignatures {

  private final Bytes prefix;

  public VoteSignatures(NetworkId network) {
    prefix =
        Keccak256.hash(Bytes.of(("superblock.vote.v1 " + network.value()).getBytes(UTF_8))).bytes();
  }

  /** Signs a commit vote. With a remote signer, this blocks and throws if there is no response. */
  public Ballot.Commit sign(Vote vote, Ballot.Commit ballot, Signer signer) {
    return ballot.signed(sign(vote.statementWith(ballot), signer));
  }

  /** Signs the hash of a vote, or one of the {@link Statements} that a partner may quote. */
  public Bytes sign(Hash32 statement, Signer signer) {
    return signer.signHashOf(prefix.concat(statement.bytes())).bytes();
  }

  /**
   * Recovers the signer of a vote's {@link SignedVote#statement statement}; empty if the signature
   * is malformed. Almost any 64 bytes yield some address, so the caller must check the result.
   */
  public Optional<Address> signerOf(Hash32 statement, Bytes signature) {
    return signature.size() == Signature.SIZE
        ? new Signature(signature).signerOf(Keccak256.hash(prefix.concat(statement.bytes())))
        : Optional.empty();
  }
}
