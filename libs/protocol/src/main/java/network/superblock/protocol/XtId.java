package network.superblock.protocol;

import network.superblock.ethereum.Hash32;

/**
 * A cross-rollup transaction's identity: SHA-256 of its canonical request. See
 * docs/spec/messages.md, "Messages".
 */
public record XtId(Hash32 hash) implements Comparable<XtId> {

  public static XtId fromHex(String hex) {
    return new XtId(Hash32.fromHex(hex));
  }

  @Override
  public int compareTo(XtId other) {
    return hash.compareTo(other.hash);
  }

  @Override
  public String toString() {
    return hash.toString();
  }
}
