package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.log.ReceivedRecord;

/** Receives a reader's records, on one thread. */
public interface Receiver {

  /**
   * Handles a non-empty batch, ordered per partition, and may block. The batch is redelivered after
   * an outage. A stopped inbox ends the reader, and any other failure stops the service.
   */
  void receive(List<ReceivedRecord> records) throws Exception;

  /** Runs once, after all records that existed when the reader was opened. */
  default void caughtUp() throws Exception {}
}
