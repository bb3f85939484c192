package network.superblock.embedded;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Keeps JVMs from choosing the same free port. A claim locks one byte of a shared file, so it ends
 * with its JVM.
 */
final class PortClaims {

  private static final FileChannel CLAIMS = open();

  private PortClaims() {}

  /** Returns false if any JVM has already claimed the port. */
  static boolean claim(int port) {
    try {
      return DataDirectory.tryLock(CLAIMS, port);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot claim port " + port, e);
    }
  }

  // Never close the lock file: closing any of its channels releases all of this JVM's locks on it.
  private static FileChannel open() {
    var name = "superblock-ports-" + System.getProperty("user.name");
    var file = Path.of(System.getProperty("java.io.tmpdir"), name);
    try {
      return FileChannel.open(file, CREATE, WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot open " + file, e);
    }
  }
}
