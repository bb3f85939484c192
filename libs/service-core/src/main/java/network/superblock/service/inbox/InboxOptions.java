package network.superblock.service.inbox;

/**
 * An inbox's name and limits.
 *
 * @param name names the thread and the metrics
 * @param capacity how many messages may wait before producers block
 * @param maxBatch the most events handled in one batch; 1 for one at a time
 */
public record InboxOptions(String name, int capacity, int maxBatch) {

  public InboxOptions {
    if (capacity < 1) {
      throw new IllegalArgumentException("capacity must be positive: " + capacity);
    }
    if (maxBatch < 1) {
      throw new IllegalArgumentException("batch must be positive: " + maxBatch);
    }
  }
}
