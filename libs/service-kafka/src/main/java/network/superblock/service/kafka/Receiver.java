package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.log.ReceivedRecord;

/** A callback that receives verified Kafka records, always on the same thread. */
public interface Receiver {

  /**
   * Handles a non-empty batch of Kafka records, ordered per partition, and may block. If it throws
   * because of a dependency's outage, the batch is redelivered. If it throws because the service's
   * inbox has stopped, reading ends. Any other exception stops the service.
   */
  void receive(List<ReceivedRecord> records) throws Exception;

  /** Called once, after delivery of all records that the Kafka topics held when reading began. */
  default void caughtUp() throws Exception {}
}
