package network.superblock.ethereum.trie;

/** The result of verifying a Merkle proof for one key. */
public sealed interface ProofResult<T> {

  /** The key has this value under the root. */
  record Present<T>(T value) implements ProofResult<T> {}

  /** The key has no value under the root. */
  record Absent<T>() implements ProofResult<T> {}

  /** The proof is malformed or does not match the root. */
  record Invalid<T>(String reason) implements ProofResult<T> {}
}
