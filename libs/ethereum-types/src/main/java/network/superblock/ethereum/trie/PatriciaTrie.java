package network.superblock.ethereum.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;

/**
 * Computes the root of a Merkle-Patricia trie. See the Ethereum yellow paper, appendix D.
 *
 * <p>No key may be a prefix of another, which holds for every trie of Ethereum; no value is empty.
 */
public final class PatriciaTrie {

  public static final Hash32 EMPTY_ROOT = RlpString.EMPTY.hash();

  /**
   * A trie node whose encoding is shorter than this is embedded in its parent instead of hashed.
   */
  static final int HASH_SIZE = 32;

  private static final int RADIX = 16;
  private static final PatriciaTrie WHOLE = new PatriciaTrie(_ -> true, Supplier::get);

  private final Predicate<Bytes> isShown;
  private final Function<Supplier<Hash32>, Hash32> hidden;

  /**
   * Creates a trie for building or verifying a Merkle proof that reveals only some entries.
   *
   * @param isShown selects the revealed entries by their keys
   * @param hidden returns the hash of each omitted subtree, in key order. When building a proof it
   *     calls its argument to compute the hash; when verifying, it reads the hash from the proof
   */
  PatriciaTrie(Predicate<Bytes> isShown, Function<Supplier<Hash32>, Hash32> hidden) {
    this.isShown = isShown;
    this.hidden = hidden;
  }

  /**
   * Returns the root of the trie of these entries.
   *
   * @throws IllegalArgumentException if a key is a prefix of another or a value is empty
   */
  static Hash32 root(SortedMap<Bytes, Bytes> entries) {
    return WHOLE.rootOf(entries);
  }

  /**
   * Returns the nodes from the root to the leaf of {@code key}, as {@code eth_getProof} does. The
   * hash of the first is the root.
   *
   * @throws IllegalArgumentException if no entry has that key
   */
  public static List<Bytes> proof(SortedMap<Bytes, Bytes> entries, Bytes key) {
    if (!entries.containsKey(key)) {
      throw new IllegalArgumentException("no entry has the key " + key);
    }
    var path = Nibbles.of(key);
    var below = entries.entrySet().stream().map(Entry::of).toList();
    var nodes = new ArrayList<Bytes>();
    for (var depth = 0; ; ) {
      var node = WHOLE.node(below, depth);
      if (depth == 0 || node.encodedSize() >= HASH_SIZE) {
        nodes.add(node.encoded());
      }
      if (below.size() == 1) {
        return nodes;
      }
      var shared = below.getFirst().path().sharedWith(below.getLast().path(), depth);
      if (shared == depth) {
        below = below.stream().filter(entry -> entry.path().at(shared) == path.at(shared)).toList();
      }
      depth = Math.max(shared, depth + 1);
    }
  }

  Hash32 rootOf(SortedMap<Bytes, Bytes> entries) {
    var sorted = entries.entrySet().stream().map(Entry::of).toList();
    return sorted.isEmpty() ? EMPTY_ROOT : node(sorted, 0).hash();
  }

  // Builds the trie node for sorted entries whose keys share their first `depth` nibbles.
  private RlpList node(List<Entry> entries, int depth) {
    var first = entries.getFirst().path();
    if (entries.size() == 1) {
      return leaf(entries.getFirst(), depth);
    }
    // The keys are sorted, so the common prefix of the first and the last is common to all.
    var shared = first.sharedWith(entries.getLast().path(), depth);
    return shared == depth ? branch(entries, depth) : extension(entries, depth, shared);
  }

  private static RlpList leaf(Entry entry, int depth) {
    var path = entry.path().encode(depth, entry.path().size(), true);
    return RlpList.of(RlpString.of(path), RlpString.of(entry.value()));
  }

  private RlpList extension(List<Entry> entries, int depth, int end) {
    var path = entries.getFirst().path().encode(depth, end, false);
    return RlpList.of(RlpString.of(path), reference(branch(entries, end)));
  }

  private RlpList branch(List<Entry> entries, int depth) {
    if (entries.getFirst().path().size() == depth) {
      throw new IllegalArgumentException("a key is a prefix of another");
    }
    var children = new ArrayList<RlpItem>(RADIX + 1);
    var from = 0;
    for (var nibble = 0; nibble < RADIX; nibble++) {
      var to = from;
      while (to < entries.size() && entries.get(to).path().at(depth) == nibble) {
        to++;
      }
      var below = entries.subList(from, to);
      children.add(below.isEmpty() ? RlpString.EMPTY : child(below, depth + 1));
      from = to;
    }
    // The value field of a trie branch node stays empty, because no key is a prefix of another.
    children.add(RlpString.EMPTY);
    return RlpList.of(children);
  }

  private RlpItem child(List<Entry> entries, int depth) {
    for (var entry : entries) {
      if (isShown.test(entry.key())) {
        return reference(node(entries, depth));
      }
    }
    return RlpString.of(hidden.apply(() -> WHOLE.node(entries, depth).hash()));
  }

  private static RlpItem reference(RlpList node) {
    return node.encodedSize() < HASH_SIZE ? node : RlpString.of(node.hash());
  }

  private record Entry(Bytes key, Nibbles path, Bytes value) {

    Entry {
      if (value.isEmpty()) {
        throw new IllegalArgumentException("a value is empty");
      }
    }

    static Entry of(Map.Entry<Bytes, Bytes> entry) {
      return new Entry(entry.getKey(), Nibbles.of(entry.getKey()), entry.getValue());
    }
  }
}
