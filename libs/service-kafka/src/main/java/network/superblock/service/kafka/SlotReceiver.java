package network.superblock.service.kafka;

import java.util.List;
import network.superblock.messages.log.SlotEntry;

/** Receives the slot topic's accepted records, on one thread. */
public interface SlotReceiver {

  /**
   * Takes records in order; never none. May block. When it fails because something is away, it is
   * called again with the same records; any other failure stops the service.
   */
  void receive(List<SlotEntry> entries) throws Exception;

  /** Runs once, after all records that existed when the reader was opened. */
  default void caughtUp() throws Exception {}
}
