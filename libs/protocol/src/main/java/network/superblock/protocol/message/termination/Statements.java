package network.superblock.protocol.message.termination;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.SortedSet;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.message.vote.CommitProof;

/** Computes the hashes that the leader and the sequencers sign so that a partner can quote them. */
public final class Statements {

  private Statements() {}

  /** Returns the hash with which the leader says that it has started a bundle on these rollups. */
  public static Hash32 ofStart(InstanceId instance, Hash32 bundle, SortedSet<ChainId> chains) {
    return hash("START", instance, bundle, chains.stream().map(AbiWord::of));
  }

  /** Returns the hash with which the leader says that these votes count. */
  public static Hash32 ofPreCommit(InstanceId instance, Hash32 bundle, CommitProof proof) {
    var votes =
        proof.votes().entrySet().stream()
            .map(it -> it.getValue().statement(instance, it.getKey(), bundle));
    return hash("PRE_COMMIT", instance, bundle, votes);
  }

  /** A vote's statement starts with a slot number, so no vote can pass for one of these. */
  static Hash32 hash(String kind, InstanceId instance, Hash32 bundle, Stream<Hash32> more) {
    var hasher = new Keccak256();
    var head =
        Stream.of(
            Hash32.of(Keccak256.hash(("superblock.termination.v1 " + kind).getBytes(US_ASCII))),
            AbiWord.of(instance.slot().value()),
            AbiWord.of(instance.sequence().value()),
            bundle);
    Stream.concat(head, more).forEach(word -> hasher.update(word.bytes()));
    return Hash32.of(hasher.digest());
  }
}
