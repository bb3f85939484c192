package network.superblock.messages.envelope;

import java.nio.file.Path;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.file.TextFile;
import network.superblock.messages.file.UnusableFileException;

/** Reads a {@link SigningKey} from a file. */
public final class KeyFile {

  private KeyFile() {}

  /**
   * Reads a hex-encoded private key from a file, ignoring surrounding whitespace.
   *
   * @throws UnusableFileException if the file cannot be read, or does not hold a private key
   */
  public static SigningKey read(Path file) {
    return TextFile.parse(file, SigningKey::fromHex);
  }
}
