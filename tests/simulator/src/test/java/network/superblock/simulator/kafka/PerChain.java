package network.superblock.simulator.kafka;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/** A topic with a partition for each chain. */
public final class PerChain<T> {

  private final SortedMap<ChainId, Partition<T>> partitions;

  PerChain(Kafka kafka, String topic, List<ChainId> chains) {
    var all = new TreeMap<ChainId, Partition<T>>();
    for (var chain : chains) {
      all.put(chain, kafka.partition(topic + "-" + chain));
    }
    partitions = Collections.unmodifiableSortedMap(all);
  }

  /**
   * The chain's partition.
   *
   * @throws IllegalArgumentException if the network has no such chain
   */
  public Partition<T> of(ChainId chain) {
    var partition = partitions.get(chain);
    if (partition == null) {
      throw new IllegalArgumentException("no chain " + chain);
    }
    return partition;
  }

  public Collection<Partition<T>> all() {
    return partitions.values();
  }
}
