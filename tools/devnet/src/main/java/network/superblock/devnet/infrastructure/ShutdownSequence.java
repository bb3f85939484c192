package network.superblock.devnet.infrastructure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.superblock.embedded.StartFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a devnet's components in reverse start order, even if some fail to close. Another thread
 * may begin the shutdown while components are still starting.
 */
public final class ShutdownSequence implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ShutdownSequence.class);

  private record Part(String name, AutoCloseable resource) {}

  private final List<Part> started = new ArrayList<>();
  private boolean closed;

  /**
   * Registers a component for closing. The last one added is closed first.
   *
   * @throws StartFailedException if shutdown has begun; the component is then closed too
   */
  public <T extends AutoCloseable> T add(String name, T resource) {
    var part = new Part(name, resource);
    if (take(part)) {
      return resource;
    }
    close(part);
    throw new StartFailedException("stopped while " + name + " was starting");
  }

  /** Starts and registers a component. Prefixes a startup error with the component's name. */
  <T extends AutoCloseable> T start(String name, Supplier<T> start) {
    try {
      return add(name, start.get());
    } catch (StartFailedException e) {
      throw new StartFailedException(name + ": " + e.getMessage(), e);
    }
  }

  /**
   * Replaces a server with its restarted instance in the devnet's shutdown order, so that it is
   * still stopped after its clients.
   */
  synchronized <T extends AutoCloseable> T replace(T old, T restarted) {
    if (closed) {
      return add("a server", restarted);
    }
    started.replaceAll(
        part -> part.resource().equals(old) ? new Part(part.name(), restarted) : part);
    return restarted;
  }

  private synchronized boolean take(Part part) {
    if (!closed) {
      started.add(part);
    }
    return !closed;
  }

  public synchronized boolean isEmpty() {
    return started.isEmpty();
  }

  @Override
  public synchronized void close() {
    closed = true;
    while (!started.isEmpty()) {
      close(started.removeLast());
    }
  }

  private static void close(Part part) {
    try {
      part.resource().close();
    } catch (Exception e) {
      log.warn("{} did not close cleanly", part.name(), e);
    }
  }
}
