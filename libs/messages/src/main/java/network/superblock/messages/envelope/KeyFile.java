package network.superblock.messages.envelope;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.ethereum.signature.SigningKey;

/** Reads a {@link SigningKey} from a file. */
public final class KeyFile {

  private static final int MAX_FILE_SIZE = 128;

  private KeyFile() {}

  /**
   * Reads a hex-encoded private key from a file, ignoring surrounding whitespace.
   *
   * @throws IOException if the file cannot be read
   * @throws IllegalArgumentException if it does not hold a private key
   */
  public static SigningKey read(Path file) throws IOException {
    if (Files.size(file) > MAX_FILE_SIZE) {
      throw new IllegalArgumentException(file + " is too large for a private key");
    }
    return SigningKey.fromHex(Files.readString(file).strip());
  }
}
