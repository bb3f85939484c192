package network.superblock.testkit;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A filesystem of a few megabytes, in memory. */
record SmallDisk(Path directory) implements AutoCloseable {

  /**
   * Mounts a tmpfs, or skips the test if that is not permitted, as in most containers.
   *
   * @param like a path whose owner becomes the owner of the filesystem
   */
  static SmallDisk mount(int mebibytes, Path like) {
    try {
      // Use /tmp, not a private directory, because Postgres runs as another user.
      var directory = Files.createTempDirectory(Path.of("/tmp"), "superblock-small-disk");
      var options =
          "size=%dm,uid=%s,mode=0700".formatted(mebibytes, Files.getAttribute(like, "unix:uid"));
      if (run("mount", "-t", "tmpfs", "-o", options, "tmpfs", directory.toString()) != 0) {
        Files.delete(directory);
        abort("LEFT OUT: no filesystem of limited size can be mounted here, so no disk is full");
      }
      return new SmallDisk(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Writes a file that uses all free space. */
  void fill() {
    var page = new byte[4096];
    try (var file = Files.newOutputStream(ballast())) {
      while (true) {
        file.write(page);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space left on device")) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Deletes the file that {@link #fill} wrote. */
  void empty() {
    try {
      Files.delete(ballast());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Path ballast() {
    return directory.resolve("ballast");
  }

  private static int run(String... command) throws IOException {
    try {
      return new ProcessBuilder(command).inheritIO().start().waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    try {
      // Unmount lazily, because a server may still have a file open.
      run("umount", "--lazy", directory.toString());
      Files.deleteIfExists(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
