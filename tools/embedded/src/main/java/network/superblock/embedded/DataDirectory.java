package network.superblock.embedded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * The location of a server's data.
 *
 * @param kept a persistent directory; if empty, each start gets a temporary one
 */
public record DataDirectory(Optional<Path> kept) {
  private static final int LOG_LINES = 20;

  public static DataDirectory kept(Path path) {
    return new DataDirectory(Optional.of(path.toAbsolutePath().normalize()));
  }

  public static DataDirectory temporary() {
    return new DataDirectory(Optional.empty());
  }

  /**
   * Creates the directory if it is missing, and locks it until it is closed or this JVM ends.
   *
   * @throws StartFailedException if another server has locked it
   */
  public LockedDirectory lock(String server) {
    try {
      var root =
          kept.isPresent()
              ? Files.createDirectories(kept.get())
              : Files.createTempDirectory("superblock-");
      var lock = FileChannel.open(root.resolve("lock"), CREATE, WRITE);
      if (tryLock(lock, 0)) {
        return new LockedDirectory(root, lock, kept.isEmpty());
      }
      lock.close();
      throw new StartFailedException("another " + server + " is using " + root + ": stop it first");
    } catch (IOException e) {
      throw new StartFailedException("cannot store the data of the " + server + ": " + e, e);
    }
  }

  /** Locks one byte of a file, unless this or another process has locked it. */
  static boolean tryLock(FileChannel file, long position) throws IOException {
    try {
      return file.tryLock(position, 1, false) != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /** Deletes a directory with its contents, if it exists. It does not follow links. */
  public static void delete(Path root) {
    try {
      if (Files.isDirectory(root, LinkOption.NOFOLLOW_LINKS)) {
        try (var entries = Files.list(root)) {
          entries.forEach(DataDirectory::delete);
        }
      }
      Files.deleteIfExists(root);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete " + root, e);
    }
  }

  /** A directory locked by one server. Closing unlocks it, and deletes it if temporary. */
  public record LockedDirectory(Path root, FileChannel lock, boolean temporary)
      implements AutoCloseable {
    public Path resolve(String name) {
      return root.resolve(name);
    }

    /** Starts a server on the port, and releases its data directory if the start fails. */
    public <T> T startOn(Port port, Function<Port, T> start) {
      try {
        return port.startOn(start);
      } catch (RuntimeException e) {
        close();
        throw e;
      }
    }

    /** Returns the last lines of a log file in the server's data directory. */
    public String tail(String log) {
      try {
        var lines = Files.readAllLines(resolve(log));
        return String.join(
            "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
      } catch (IOException _) {
        return "(no log in " + root + ")";
      }
    }

    @Override
    public void close() {
      try {
        lock.close();
      } catch (IOException e) {
        throw new UncheckedIOException("cannot unlock " + root, e);
      }
      if (temporary) {
        delete(root);
      }
    }
  }
}
