package network.superblock.ethereum.trie;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.rlp.MalformedRlpException;

/** The key fragment in a leaf or extension node of a Merkle-Patricia trie. */
record NodePath(boolean isLeaf, Nibbles nibbles) {

  /** Decodes a trie node's hex-prefix encoded path, whose unused bits must be zero. */
  static NodePath decode(Bytes encoded) throws MalformedRlpException {
    if (encoded.isEmpty()) {
      throw new MalformedRlpException("a node's path is empty");
    }
    var all = Nibbles.of(encoded);
    var flags = all.at(0);
    if (flags > (Nibbles.LEAF | Nibbles.ODD)) {
      throw new MalformedRlpException("a node's path has unknown flags");
    }
    var odd = (flags & Nibbles.ODD) != 0;
    if (!odd && all.at(1) != 0) {
      throw new MalformedRlpException("a node's path has set padding");
    }
    return new NodePath((flags & Nibbles.LEAF) != 0, all.part(odd ? 1 : 2, all.size()));
  }
}
