package network.superblock.protocol.message;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.XtId;

/**
 * The xTs that one instance runs, in the order of their execution. They all name the same rollups.
 * See docs/protocol.md, "Bundles".
 *
 * @param inTurn whether each xT sends its messages only after the earlier ones have succeeded
 */
public record Bundle(List<XtRequest> xts, boolean inTurn) {

  /** Readers refuse a bundle of more xTs. */
  public static final int MAX_SIZE = 1024;

  public Bundle {
    if (xts.isEmpty() || xts.size() > MAX_SIZE) {
      throw new IllegalArgumentException("a bundle has 1 to " + MAX_SIZE + " xTs");
    }
    xts = List.copyOf(xts);
    var chains = xts.getFirst().chains();
    if (!xts.stream().allMatch(xt -> xt.chains().equals(chains))) {
      throw new IllegalArgumentException("the xTs of a bundle must name the same rollups");
    }
  }

  public static Bundle of(XtRequest... xts) {
    return new Bundle(List.of(xts), false);
  }

  public List<XtId> ids() {
    return xts.stream().map(XtRequest::id).toList();
  }

  /** Returns the id of the first xT, which votes repeat. */
  public XtId firstId() {
    return xts.getFirst().id();
  }

  public int size() {
    return xts.size();
  }

  public SortedSet<ChainId> chains() {
    return xts.getFirst().chains();
  }

  public boolean concerns(ChainId chain) {
    return xts.getFirst().concerns(chain);
  }

  /** Names the bundle's rollups and its xTs in order. Each vote for the bundle signs it. */
  public Hash32 hash() {
    return hashOf(chains(), ids());
  }

  /** Returns the {@link #hash()} of a bundle of which only the ids are at hand. */
  public static Hash32 hashOf(Collection<ChainId> chains, List<XtId> xts) {
    var hasher = new Keccak256().update(AbiWord.of(chains.size()).bytes());
    chains.stream().sorted().forEach(chain -> hasher.update(AbiWord.of(chain).bytes()));
    xts.forEach(xt -> hasher.update(xt.hash().bytes()));
    return Hash32.of(hasher.digest());
  }
}
