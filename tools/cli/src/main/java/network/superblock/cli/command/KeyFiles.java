package network.superblock.cli.command;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.function.Supplier;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.envelope.KeyFile;
import network.superblock.messages.file.TextFile;
import network.superblock.messages.file.UnusableFileException;

/** Reads and writes files that contain a secret. */
public final class KeyFiles {

  private KeyFiles() {}

  /**
   * Creates a file that only its owner can access.
   *
   * @throws RefusedException if the file exists
   */
  public static void writeNew(Path file, String secret) throws IOException {
    var owner = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
    try {
      Files.createFile(file, owner);
    } catch (FileAlreadyExistsException e) {
      throw new RefusedException(
          file + " exists, and a key is never overwritten. Choose another file");
    }
    Files.writeString(file, secret + "\n");
  }

  public static SigningKey read(Path file) {
    return orRefused(() -> KeyFile.read(file));
  }

  /** Reads a user's text file, and refuses the command if that fails. */
  public static String readText(Path file) {
    return orRefused(() -> TextFile.read(file));
  }

  private static <T> T orRefused(Supplier<T> read) {
    try {
      return read.get();
    } catch (UnusableFileException e) {
      throw new RefusedException(String.valueOf(e.getMessage()));
    }
  }
}
