package network.superblock.protocol.trie;

import java.util.List;
import network.superblock.protocol.rlp.RlpItem;
import network.superblock.protocol.rlp.RlpList;
import network.superblock.protocol.rlp.RlpString;

/** A node of a trie in memory. A branch holds no value, because no key is a prefix of another. */
sealed interface TrieNode {

  /** A parent embeds a child whose encoding is shorter than a hash. */
  int HASH_SIZE = 32;

  RlpList encoding();

  /** Returns what the parent holds for this node: its hash, or its encoding if that is short. */
  default RlpItem reference() {
    var encoding = encoding();
    return encoding.encodedSize() < HASH_SIZE ? encoding : RlpString.of(encoding.hash());
  }

  record Leaf(RlpList encoding) implements TrieNode {}

  record Extension(RlpList encoding, Nibbles path, TrieNode child) implements TrieNode {}

  /** A node with one child for each nibble. A missing child is {@link Nothing}. */
  record Branch(RlpList encoding, List<TrieNode> children) implements TrieNode {}

  /** A missing child, which is encoded as the empty string. */
  record Nothing() implements TrieNode {

    @Override
    public RlpList encoding() {
      throw new IllegalStateException("nothing has no encoding");
    }

    @Override
    public RlpItem reference() {
      return RlpString.EMPTY;
    }
  }
}
