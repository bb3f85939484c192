package network.superblock.service.failpoint;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Named points at which crash tests stop a process. A test arms a point by writing {@code halt} or
 * {@code pause} into a file named after it. On reaching the point, the process renames the file to
 * {@code <point>.reached}. A pause lasts until the test deletes that file. Failpoints work only in
 * a process that system properties mark as a test.
 */
public final class Failpoints {

  /**
   * The directory in which a test arms failpoints: {@code -Dsuperblock.failpoints.directory=...}.
   */
  public static final String DIRECTORY = "superblock.failpoints.directory";

  /** Marks a test process: {@code -Dsuperblock.failpoints.test-only=true}. */
  public static final String TEST_ONLY = "superblock.failpoints.test-only";

  private static final int SIGKILL_EXIT_CODE = 137;
  private static final @Nullable String ARMED =
      Boolean.getBoolean(TEST_ONLY) ? System.getProperty(DIRECTORY) : null;

  /** A callback with which a test in the same JVM can block threads at a failpoint. */
  static volatile @Nullable Consumer<String> observer;

  private Failpoints() {}

  /** Halts or pauses the process if a test armed this failpoint. */
  public static void reach(String point) {
    if (ARMED != null) {
      trigger(Path.of(ARMED, point));
    }
    if (observer != null) {
      observer.accept(point);
    }
  }

  /** Triggers the failpoint {@code <point>.<class name>} for the class of each given object. */
  public static void reach(String point, Collection<?> underWay) {
    if (ARMED == null && observer == null) {
      return;
    }
    for (var each : underWay) {
      reach(point + "." + each.getClass().getSimpleName());
    }
  }

  /**
   * Checks the system properties when a process starts.
   *
   * @throws IllegalStateException if a failpoint directory is set outside a test process
   */
  public static void requireAllowed() {
    if (System.getProperty(DIRECTORY) != null && !Boolean.getBoolean(TEST_ONLY)) {
      throw new IllegalStateException(
          DIRECTORY + " is set: failpoints are for tests, which say so with " + TEST_ONLY);
    }
  }

  private static void trigger(Path armed) {
    if (!Files.exists(armed)) {
      return;
    }
    try {
      var action = Files.readString(armed).strip();
      var reached = Files.move(armed, Path.of(armed + ".reached"), ATOMIC_MOVE);
      if (action.equals("halt")) {
        Runtime.getRuntime().halt(SIGKILL_EXIT_CODE);
      }
      if (!action.equals("pause")) {
        throw new IllegalStateException("unknown action: " + action);
      }
      while (Files.exists(reached) && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
      }
    } catch (NoSuchFileException _) {
      // Another thread already triggered this failpoint.
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read failpoint " + armed, e);
    }
  }
}
