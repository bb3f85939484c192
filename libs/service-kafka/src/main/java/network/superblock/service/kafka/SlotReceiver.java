package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.log.SlotEntry;

/** Receives the leader's verified records from the Kafka slot topic, on one thread. */
public interface SlotReceiver {

  /**
   * Handles a non-empty batch of records in order, and may block. The batch is redelivered after a
   * dependency's outage; any other failure stops the service.
   */
  void receive(List<SlotEntry> entries) throws Exception;

  /** Called once, after delivery of all records that the slot topic held when reading began. */
  default void caughtUp() throws Exception {}
}
