package network.superblock.ethereum.trie;

import java.util.List;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.MalformedRlpException;
import network.superblock.ethereum.rlp.RlpDecoder;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpLimits;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;
import network.superblock.ethereum.trie.ProofResult.Absent;
import network.superblock.ethereum.trie.ProofResult.Invalid;
import network.superblock.ethereum.trie.ProofResult.Present;

/**
 * Follows a 32-byte key through the nodes of a Merkle-Patricia proof. Each node must match its
 * parent's reference, and extra nodes are rejected, so a valid proof is unique and bounded.
 */
final class TriePath {

  private static final int BRANCH_SIZE = 17;
  private static final Bytes EMPTY_NODE = RlpString.EMPTY.encoded();

  private final Nibbles path;
  private final List<Bytes> nodes;
  private int used;
  private int depth;

  private TriePath(Nibbles path, List<Bytes> nodes) {
    this.path = path;
    this.nodes = nodes;
  }

  static ProofResult<Bytes> follow(Hash32 root, Hash32 key, List<Bytes> nodes) {
    var path = Nibbles.of(key.bytes());
    if (nodes.size() > path.size() + 1) {
      return new Invalid<>("more nodes than a key has nibbles");
    }
    if (root.equals(PatriciaTrie.EMPTY_ROOT)) {
      return followNothing(nodes);
    }
    try {
      return new TriePath(path, nodes).followAll(root);
    } catch (MalformedRlpException malformed) {
      return new Invalid<>(malformed.reason());
    }
  }

  // Clients prove an empty trie either with no node or with the empty node.
  private static ProofResult<Bytes> followNothing(List<Bytes> nodes) {
    return nodes.isEmpty() || nodes.equals(List.of(EMPTY_NODE))
        ? new Absent<>()
        : new Invalid<>("nodes below an empty root");
  }

  private ProofResult<Bytes> followAll(Hash32 root) throws MalformedRlpException {
    RlpItem reference = RlpString.of(root);
    ProofResult<Bytes> found = new Absent<>();
    while (!reference.equals(RlpString.EMPTY)) {
      var node = resolve(reference);
      if (node.size() == BRANCH_SIZE) {
        reference = childOf(node);
        continue;
      }
      var step = NodePath.decode(node.sized(2, 2).string(0).value());
      if (step.isLeaf()) {
        found = valueOf(node, step);
        break;
      }
      reference = below(node, step);
    }
    if (used < nodes.size()) {
      throw new MalformedRlpException("nodes follow the end of the path");
    }
    return found;
  }

  private RlpList resolve(RlpItem reference) throws MalformedRlpException {
    return switch (reference) {
      case RlpString hash -> named(hash.toHash());
      case RlpList inline -> embedded(inline);
    };
  }

  private RlpList named(Hash32 hash) throws MalformedRlpException {
    if (used == nodes.size()) {
      throw new MalformedRlpException("a node is missing");
    }
    var node = nodes.get(used++);
    var item = RlpDecoder.decode(node, RlpLimits.TRIE_NODE);
    if (!item.hash().equals(hash)) {
      throw new MalformedRlpException("a node has another hash");
    }
    return item.asList();
  }

  // Some clients list an embedded trie node as a separate element of the proof too.
  private RlpList embedded(RlpList node) throws MalformedRlpException {
    if (node.encodedSize() >= PatriciaTrie.HASH_SIZE) {
      throw new MalformedRlpException("an embedded node is as long as a hash");
    }
    if (used < nodes.size() && nodes.get(used).equals(node.encoded())) {
      used++;
    }
    return node;
  }

  private RlpItem childOf(RlpList branch) throws MalformedRlpException {
    if (depth == path.size()) {
      throw new MalformedRlpException("a branch lies below the key");
    }
    if (!branch.string(BRANCH_SIZE - 1).isEmpty()) {
      throw new MalformedRlpException("a branch has a value");
    }
    return branch.get(path.at(depth++));
  }

  private RlpItem below(RlpList extension, NodePath step) throws MalformedRlpException {
    var length = step.nibbles().size();
    if (length == 0 || length > path.size() - depth) {
      throw new MalformedRlpException("an extension has " + length + " nibbles");
    }
    var child = extension.get(1);
    if (child.equals(RlpString.EMPTY)) {
      throw new MalformedRlpException("an extension has no child");
    }
    if (!path.has(step.nibbles(), depth)) {
      return RlpString.EMPTY;
    }
    depth += length;
    return child;
  }

  private ProofResult<Bytes> valueOf(RlpList leaf, NodePath step) throws MalformedRlpException {
    var value = leaf.string(1).value();
    if (step.nibbles().size() != path.size() - depth) {
      throw new MalformedRlpException("a leaf's key has another length");
    }
    return path.has(step.nibbles(), depth) ? new Present<>(value) : new Absent<>();
  }
}
