package network.superblock.ethereum.trie;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.RlpString;

/** Computes the Merkle-Patricia root of a list, such as a block's transactions or receipts. */
public final class OrderedRoot {

  /** A placeholder for a value that a Merkle proof omits. It is never hashed. */
  private static final Bytes UNKNOWN = Bytes.of((byte) 0);

  private OrderedRoot() {}

  /** Returns the root of the trie that maps {@code rlp(index)} to each value. */
  public static Hash32 of(List<Bytes> values) {
    return PatriciaTrie.root(entries(values));
  }

  /**
   * Builds a Merkle-Patricia proof of a list's first {@code count} values. The proof holds only the
   * hashes of the omitted subtrees, because a verifier can derive the trie's shape from the list's
   * length.
   *
   * @param values at least 32 bytes each, so that every trie node is referenced by its hash
   * @param count at least 1
   */
  public static List<Hash32> proveFirst(List<Bytes> values, int count) {
    var proof = new ArrayList<Hash32>();
    var trie =
        new PatriciaTrie(
            keysBelow(count)::contains,
            subtree -> {
              proof.add(subtree.get());
              return proof.getLast();
            });
    var _ = trie.rootOf(entries(values));
    return proof;
  }

  /**
   * Computes the Merkle-Patricia root of a list, given only its length, its first values and a
   * proof for them. Returns empty if the proof has the wrong number of hashes.
   *
   * @param first at least one value and at most {@code size}; none is empty
   * @param proof from {@link #proveFirst}
   */
  public static Optional<Hash32> ofFirst(List<Bytes> first, int size, List<Hash32> proof) {
    var values = new ArrayList<>(first);
    values.addAll(Collections.nCopies(size - first.size(), UNKNOWN));
    var used = new ArrayList<Hash32>();
    var trie =
        new PatriciaTrie(
            keysBelow(first.size())::contains,
            _ -> {
              used.add(used.size() < proof.size() ? proof.get(used.size()) : Hash32.ZERO);
              return used.getLast();
            });
    var root = trie.rootOf(entries(values));
    return used.size() == proof.size() ? Optional.of(root) : Optional.empty();
  }

  private static Set<Bytes> keysBelow(int count) {
    return IntStream.range(0, count).mapToObj(OrderedRoot::key).collect(Collectors.toSet());
  }

  private static SortedMap<Bytes, Bytes> entries(List<Bytes> values) {
    var entries = new TreeMap<Bytes, Bytes>();
    for (var i = 0; i < values.size(); i++) {
      entries.put(key(i), values.get(i));
    }
    return entries;
  }

  private static Bytes key(int index) {
    return RlpString.of(index).encoded();
  }
}
