package network.superblock.service.inbox;

/** The inbox takes no more events: it was closed, or a step failed. */
public final class InboxStoppedException extends RuntimeException {

  InboxStoppedException(String name) {
    super("inbox " + name + " has stopped");
  }
}
