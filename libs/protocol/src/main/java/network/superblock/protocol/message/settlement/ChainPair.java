package network.superblock.protocol.message.settlement;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import network.superblock.ethereum.ChainId;

/** Two different rollups, the one with the lower chain id first. */
public record ChainPair(ChainId first, ChainId second) implements Comparable<ChainPair> {
  private static final Comparator<ChainPair> ORDER =
      Comparator.comparing(ChainPair::first).thenComparing(ChainPair::second);

  public ChainPair {
    if (first.compareTo(second) >= 0) {
      throw new IllegalArgumentException("a pair has two chains in ascending order");
    }
  }

  /** Makes the pair of two different chains, in either order. */
  public static ChainPair of(ChainId one, ChainId other) {
    return one.compareTo(other) < 0 ? new ChainPair(one, other) : new ChainPair(other, one);
  }

  /** Lists every unordered pair of the given rollups. */
  public static List<ChainPair> among(Collection<ChainId> chains) {
    return chains.stream()
        .flatMap(one ->
            chains.stream()
                .filter(other -> one.compareTo(other) < 0)
                .map(other -> new ChainPair(one, other)))
        .toList();
  }

  @Override
  public int compareTo(ChainPair other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return first + " and " + second;
  }
}
