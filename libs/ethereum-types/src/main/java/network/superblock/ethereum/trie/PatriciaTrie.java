package network.superblock.ethereum.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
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

  /** A parent embeds a child whose encoding is shorter than a hash. */
  static final int HASH_SIZE = 32;

  private static final int RADIX = 16;

  private PatriciaTrie() {}

  /**
   * Returns the root of the trie of these entries.
   *
   * @throws IllegalArgumentException if a key is a prefix of another or a value is empty
   */
  static Hash32 root(SortedMap<Bytes, Bytes> entries) {
    var sorted = entries.entrySet().stream().map(Entry::of).toList();
    return sorted.isEmpty() ? EMPTY_ROOT : node(sorted, 0).hash();
  }

  // The entries are sorted and agree in their first nibbles up to depth.
  private static RlpList node(List<Entry> entries, int depth) {
    var first = entries.getFirst().path();
    if (entries.size() == 1) {
      return leaf(entries.getFirst(), depth);
    }
    // In a sorted list, the first and the last entry share the shortest prefix.
    var shared = first.sharedWith(entries.getLast().path(), depth);
    return shared == depth ? branch(entries, depth) : extension(entries, depth, shared);
  }

  private static RlpList leaf(Entry entry, int depth) {
    var path = entry.path().encode(depth, entry.path().size(), true);
    return RlpList.of(RlpString.of(path), RlpString.of(entry.value()));
  }

  private static RlpList extension(List<Entry> entries, int depth, int end) {
    var path = entries.getFirst().path().encode(depth, end, false);
    return RlpList.of(RlpString.of(path), reference(branch(entries, end)));
  }

  private static RlpList branch(List<Entry> entries, int depth) {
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
      children.add(below.isEmpty() ? RlpString.EMPTY : reference(node(below, depth + 1)));
      from = to;
    }
    // A branch holds no value, because no key is a prefix of another.
    children.add(RlpString.EMPTY);
    return RlpList.of(children);
  }

  private static RlpItem reference(RlpList node) {
    return node.encodedSize() < HASH_SIZE ? node : RlpString.of(node.hash());
  }

  private record Entry(Nibbles path, Bytes value) {

    Entry {
      if (value.isEmpty()) {
        throw new IllegalArgumentException("a value is empty");
      }
    }

    static Entry of(Map.Entry<Bytes, Bytes> entry) {
      return new Entry(Nibbles.of(entry.getKey()), entry.getValue());
    }
  }
}
