package network.superblock.libp2p.wire;

import java.util.LinkedHashMap;
import java.util.Map;

/** A bounded LRU map, so that data from peers cannot fill the heap. */
public final class LruMap<K, V> extends LinkedHashMap<K, V> {

  private final int capacity;

  public LruMap(int capacity) {
    super(16, 0.75f, true);
    this.capacity = capacity;
  }

  @Override
  protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
    return size() > capacity;
  }
}
