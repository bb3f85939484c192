package network.superblock.ethereum.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.rlp.RlpItem;
import network.superblock.ethereum.rlp.RlpList;
import network.superblock.ethereum.rlp.RlpString;

/**
 * The yellow paper's functions c and n of appendix D, word for word over hex strings: slow, and
 * independent of how the real trie is built. It also makes the proofs that tests need.
 */
public final class NaiveTrie {

  /** Holds each node under the hex digits that lead to it. */
  private final SortedMap<String, RlpItem> nodes = new TreeMap<>();

  public NaiveTrie(SortedMap<Bytes, Bytes> entries) {
    var byHex = new TreeMap<String, Bytes>();
    entries.forEach((key, value) -> byHex.put(key.toHex(), value));
    named("", byHex);
  }

  public Hash32 root() {
    return nodes.getOrDefault("", RlpString.EMPTY).hash();
  }

  /** Returns the nodes that prove the key's value or its absence, without the embedded ones. */
  public List<Bytes> proof(Bytes key) {
    var hex = key.toHex();
    var proof = new ArrayList<Bytes>();
    for (var depth = 0; depth <= hex.length(); depth++) {
      var node = nodes.get(hex.substring(0, depth));
      if (node != null && (depth == 0 || node.encodedSize() >= 32)) {
        proof.add(node.encoded());
      }
    }
    return proof;
  }

  private RlpItem named(String at, SortedMap<String, Bytes> entries) {
    if (entries.isEmpty()) {
      return RlpString.EMPTY;
    }
    var structure = structure(at, entries);
    nodes.put(at, structure);
    return structure.encodedSize() < 32 ? structure : RlpString.of(structure.hash());
  }

  private RlpItem structure(String at, SortedMap<String, Bytes> entries) {
    if (entries.size() == 1) {
      var only = entries.firstEntry();
      return RlpList.of(path(only.getKey(), true), RlpString.of(only.getValue()));
    }
    var prefix = entries.firstKey();
    for (var key : entries.keySet()) {
      while (!key.startsWith(prefix)) {
        prefix = cut(prefix);
      }
    }
    if (!prefix.isEmpty()) {
      return RlpList.of(path(prefix, false), named(at + prefix, below(entries, prefix)));
    }
    var children = new RlpItem[17];
    for (var i = 0; i < 16; i++) {
      var digit = Integer.toHexString(i);
      children[i] = named(at + digit, below(entries, digit));
    }
    children[16] = RlpString.EMPTY;
    return RlpList.of(children);
  }

  private static String cut(String prefix) {
    return prefix.substring(0, prefix.length() - 1);
  }

  private static SortedMap<String, Bytes> below(SortedMap<String, Bytes> entries, String prefix) {
    var below = new TreeMap<String, Bytes>();
    entries.forEach((key, value) -> {
      if (key.startsWith(prefix)) {
        below.put(key.substring(prefix.length()), value);
      }
    });
    return below;
  }

  private static RlpString path(String hex, boolean leaf) {
    var flag = (leaf ? 2 : 0) + hex.length() % 2;
    return RlpString.of(Bytes.fromHex(flag + (hex.length() % 2 == 0 ? "0" : "") + hex));
  }
}
