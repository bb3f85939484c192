package network.superblock.devnet.infrastructure;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import network.superblock.embedded.StartFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes parts in the opposite order of their start, even if some fail to close. Another thread may
 * close it while parts still start.
 */
public final class ShutdownSequence implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(ShutdownSequence.class);

  private record Part(String name, AutoCloseable resource) {}

  private final List<Part> started = new ArrayList<>();
  private boolean closed;

  /**
   * Takes over a part; the last one taken is the first to be closed.
   *
   * @throws StartFailedException if everything was closed meanwhile; the part is closed too
   */
  public <T extends AutoCloseable> T add(String name, T resource) {
    var part = new Part(name, resource);
    if (take(part)) {
      return resource;
    }
    close(part);
    throw new StartFailedException("stopped while " + name + " was starting");
  }

  /** Starts a part and takes it over. The message of a failure gets the part's name. */
  <T extends AutoCloseable> T start(String name, Supplier<T> start) {
    try {
      return add(name, start.get());
    } catch (StartFailedException e) {
      throw new StartFailedException(name + ": " + e.getMessage(), e);
    }
  }

  /** Gives a restarted server the old one's place, so that it still outlives its clients. */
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
