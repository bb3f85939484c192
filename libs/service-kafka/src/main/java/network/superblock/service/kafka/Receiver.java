package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.log.ReceivedRecord;

/** Receives a reader's records, on one thread. */
public interface Receiver {

  /**
   * Takes one or more records, in order within each partition, and may block. After an outage it
   * gets the same records again. A stopped inbox ends the reading, and any other failure stops the
   * service.
   */
  void receive(List<ReceivedRecord> records) throws Exception;

  /** Runs once, after all records that existed when the reader was opened. */
  default void caughtUp() throws Exception {}
}
