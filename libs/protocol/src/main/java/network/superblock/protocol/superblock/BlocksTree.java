package network.superblock.protocol.superblock;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.hash.Keccak256;

/**
 * The Merkle tree over a superblock's blocks, one leaf a chain: OpenZeppelin's standard tree, so
 * that L1 contracts and users verify with stock tools. See docs/spec/settlement.md, "Superblocks".
 */
public final class BlocksTree {

  /** An upper bound on a Merkle proof's length; no real tree is this deep. */
  private static final int MAX_PROOF_SIZE = 64;

  // The Merkle tree as an array: the root at 0, the children of i at 2i + 1 and 2i + 2, and the
  // sorted leaves backwards from the end.
  private final byte[][] nodes;
  private final SortedMap<ChainId, Integer> leaves;

  private BlocksTree(byte[][] nodes, SortedMap<ChainId, Integer> leaves) {
    this.nodes = nodes;
    this.leaves = leaves;
  }

  /**
   * Builds the Merkle tree over one block per rollup.
   *
   * @throws IllegalArgumentException if there are no blocks
   */
  public static BlocksTree of(SortedMap<ChainId, BlockRef> blocks) {
    if (blocks.isEmpty()) {
      throw new IllegalArgumentException("a tree has a leaf");
    }
    var hasher = new Keccak256();
    var sorted = new ArrayList<Leaf>(blocks.size());
    blocks.forEach((chain, block) -> sorted.add(new Leaf(chain, leaf(hasher, chain, block))));
    Collections.sort(sorted);
    var nodes = new byte[2 * sorted.size() - 1][];
    var indexes = new TreeMap<ChainId, Integer>();
    for (var i = 0; i < sorted.size(); i++) {
      var index = nodes.length - 1 - i;
      nodes[index] = sorted.get(i).hash().toArray();
      indexes.put(sorted.get(i).chain(), index);
    }
    for (var i = nodes.length - 1 - sorted.size(); i >= 0; i--) {
      nodes[i] = parent(hasher, nodes[2 * i + 1], nodes[2 * i + 2]);
    }
    return new BlocksTree(nodes, indexes);
  }

  public Hash32 root() {
    return Hash32.of(nodes[0]);
  }

  /** Lists the chains in ascending order of their Merkle leaf hashes. */
  List<ChainId> chainsByLeaf() {
    return leaves.entrySet().stream()
        .sorted(Map.Entry.<ChainId, Integer>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Returns the Merkle proof of a rollup's block in the superblock, from leaf to root.
   *
   * @throws IllegalArgumentException if the superblock has no block of the rollup
   */
  public List<Hash32> proofOf(ChainId chain) {
    var leaf = leaves.get(chain);
    if (leaf == null) {
      throw new IllegalArgumentException("no block of chain " + chain);
    }
    var siblings = new ArrayList<Hash32>();
    for (var i = leaf; i > 0; i = (i - 1) / 2) {
      var sibling = i % 2 == 0 ? i - 1 : i + 1;
      siblings.add(Hash32.of(nodes[sibling]));
    }
    return siblings;
  }

  /** Verifies a Merkle proof that a rollup's block is included under a superblock's root. */
  public static boolean verify(Hash32 root, ChainId chain, BlockRef block, List<Hash32> proof) {
    if (proof.size() > MAX_PROOF_SIZE) {
      return false;
    }
    var hasher = new Keccak256();
    var node = leaf(hasher, chain, block).toArray();
    for (var sibling : proof) {
      node = parent(hasher, node, sibling.toArray());
    }
    return Hash32.of(node).equals(root);
  }

  // Leaves are hashed twice, so that an inner node cannot be passed off as a leaf.
  private static Hash32 leaf(Keccak256 hasher, ChainId chain, BlockRef block) {
    var inner =
        hasher
            .update(AbiWord.of(chain).bytes())
            .update(AbiWord.of(block.number().value()).bytes())
            .update(block.hash().bytes())
            .digest();
    return Hash32.of(hasher.update(inner).digest());
  }

  private static byte[] parent(Keccak256 hasher, byte[] one, byte[] other) {
    var ordered = Arrays.compareUnsigned(one, other) < 0;
    return hasher.update(ordered ? one : other).update(ordered ? other : one).digest();
  }

  private record Leaf(ChainId chain, Hash32 hash) implements Comparable<Leaf> {

    @Override
    public int compareTo(Leaf other) {
      return hash.compareTo(other.hash);
    }
  }
}
