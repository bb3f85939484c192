package network.superblock.ethereum.trie;

import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.trie.ProofResult.Absent;
import network.superblock.ethereum.trie.ProofResult.Invalid;
import network.superblock.ethereum.trie.ProofResult.Present;

/** Verifies the proofs of {@code eth_getProof}. See EIP-1186. */
public final class StateProof {

  private StateProof() {}

  public static ProofResult<AccountState> account(
      Hash32 stateRoot, Address address, List<Bytes> nodes) {
    return read(
        TriePath.follow(stateRoot, Keccak256.hash(address.bytes()), nodes), AccountState::decode);
  }

  public static ProofResult<Hash32> storage(Hash32 storageRoot, Hash32 slot, List<Bytes> nodes) {
    return read(
        TriePath.follow(storageRoot, Keccak256.hash(slot.bytes()), nodes), StateProof::word);
  }

  private static Hash32 word(Bytes encoded) throws MalformedRlpException {
    var value = RlpDecoder.decode(encoded, RlpLimits.TRIE_NODE).asString();
    if (value.toUint256().signum() == 0) {
      throw new MalformedRlpException("a slot stores zero");
    }
    var word = new byte[32];
    var stripped = value.value().toArray();
    System.arraycopy(stripped, 0, word, word.length - stripped.length, stripped.length);
    return Hash32.of(word);
  }

  private static <T> ProofResult<T> read(ProofResult<Bytes> leaf, LeafReader<T> reader) {
    return switch (leaf) {
      case Absent<Bytes> _ -> new Absent<>();
      case Invalid<Bytes>(var reason) -> new Invalid<>(reason);
      case Present<Bytes>(var value) -> {
        try {
          yield new Present<>(reader.read(value));
        } catch (MalformedRlpException malformed) {
          yield new Invalid<>("leaf: " + malformed.reason());
        }
      }
    };
  }

  private interface LeafReader<T> {
    T read(Bytes leaf) throws MalformedRlpException;
  }
}
