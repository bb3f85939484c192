package network.superblock.service.inbox;

/** The inbox accepts no more events: it was closed, or handling a batch failed. */
public final class InboxStoppedException extends RuntimeException {

  InboxStoppedException(String name) {
    super("inbox " + name + " has stopped");
  }
}
