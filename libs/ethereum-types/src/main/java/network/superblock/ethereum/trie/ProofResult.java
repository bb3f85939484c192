package network.superblock.ethereum.trie;

/** The result of verifying a Merkle proof for one key. */
public sealed interface ProofResult<T> {

  /** The Merkle proof shows that the trie maps the key to this value. */
  record Present<T>(T value) implements ProofResult<T> {}

  /** The Merkle proof shows that the key is not in the trie. */
  record Absent<T>() implements ProofResult<T> {}

  /** The Merkle proof is malformed or does not match the trie's root. */
  record Invalid<T>(String reason) implements ProofResult<T> {}
}
