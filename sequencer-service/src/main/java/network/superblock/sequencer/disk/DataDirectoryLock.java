package network.superblock.sequencer.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An exclusive lock on a data directory. The operating system frees it when its process ends. */
public final class DataDirectoryLock implements AutoCloseable {

  private final Path path;
  private final FileChannel file;

  /** Opens the directory's file {@code sequencer.lock}, without locking it. */
  public DataDirectoryLock(DataDirectory directory) {
    // In a devnet, the execution client shares this directory and locks the file "lock".
    this.path = directory.path().resolve("sequencer.lock");
    try {
      Files.createDirectories(directory.path());
      this.file = FileChannel.open(path, CREATE, WRITE);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Takes the lock until it is closed. Returns false if another sequencer has it. */
  public boolean tryAcquire() {
    try {
      return file.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private UncheckedIOException failure(IOException cause) {
    return new UncheckedIOException(DataDirectory.SETTING + ": cannot lock " + path, cause);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
