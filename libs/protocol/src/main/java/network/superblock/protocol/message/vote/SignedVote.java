package network.superblock.protocol.message.vote;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.mailbox.MailboxRoots;

/**
 * A commit vote in the compact form that its sequencer signs. See docs/spec/sequencer.md, "A commit
 * proves itself".
 *
 * @param exchanges one hash for each other rollup of the bundle. It covers the bundle's planned
 *     messages and the {@link MailboxRoots#exchanges history of xTs and messages} between the two
 *     rollups, so both sign the same hash only if they agree on these
 * @param signature 64 bytes as in EIP-2098
 */
public record SignedVote(
    VoteNumber number,
    CandidateRef candidate,
    SortedMap<ChainId, Hash32> exchanges,
    Bytes signature) {

  public SignedVote {
    exchanges = Collections.unmodifiableSortedMap(new TreeMap<>(exchanges));
  }

  public static SignedVote of(ChainId from, VoteNumber number, Ballot.Commit ballot) {
    var exchanges = new TreeMap<>(ballot.roots().exchanges(from));
    exchanges.replaceAll((_, roots) -> Keccak256.hash(roots.bytes().concat(ballot.plan().bytes())));
    return new SignedVote(number, ballot.candidate(), exchanges, ballot.signature());
  }

  /**
   * Returns the hash of the vote's content, which the sequencer signs.
   *
   * @param bundle the hash of the bundle under vote
   */
  public Hash32 statement(InstanceId instance, ChainId from, Hash32 bundle) {
    var hasher = new Keccak256();
    Stream.of(
            AbiWord.of(instance.slot().value()),
            AbiWord.of(instance.sequence().value()),
            bundle,
            AbiWord.of(from),
            AbiWord.of(number.value()),
            AbiWord.of(candidate.number().value()),
            candidate.hash(),
            candidate.parentHash())
        .forEach(word -> hasher.update(word.bytes()));
    exchanges.forEach((peer, hash) -> hasher.update(AbiWord.of(peer).bytes()).update(hash.bytes()));
    return Hash32.of(hasher.digest());
  }
}
