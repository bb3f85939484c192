package network.superblock.sequencer.disk;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import network.superblock.protocol.StoredFormat;

/** The folder of {@code superblock.sequencer.data-dir}. */
public record DataDirectory(Path path) {

  public static final String SETTING = "superblock.sequencer.data-dir";

  private static final String FORMAT = "format";
  private static final int LONGEST = 64 << 10;

  /** A suffix for temporary files, unique because two sequencers may share a data directory. */
  private static final String TEMP_SUFFIX = ".draft-" + UUID.randomUUID();

  /**
   * Opens a data directory without changing it. Its file {@code format} holds its {@link
   * StoredFormat}, and is absent in format version 1.
   *
   * @throws IllegalArgumentException if this release cannot read the directory's format
   */
  public static DataDirectory open(Path path) {
    var directory = new DataDirectory(path);
    var refusal = directory.format().flatMap(format -> format.refusal(path.toString()));
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(SETTING + ": " + refusal.get());
    }
    return directory;
  }

  private Optional<StoredFormat> format() {
    try {
      return read(FORMAT).map(String::strip).map(StoredFormat::parse);
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "%s: cannot read %s: %s".formatted(SETTING, path.resolve(FORMAT), e.getMessage()), e);
    }
  }

  /** Reads the first 64 KiB of a file; empty if there is no such file. */
  public Optional<String> read(String name) throws IOException {
    try (var content = Files.newInputStream(path.resolve(name))) {
      return Optional.of(new String(content.readNBytes(LONGEST), UTF_8));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** Reads a whole file; empty if there is no such file. */
  public Optional<byte[]> readBytes(String name) throws IOException {
    try {
      return Optional.of(Files.readAllBytes(path.resolve(name)));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** Replaces a file atomically and durably (fsync). */
  public void write(String name, String text) throws IOException {
    write(name, text.getBytes(UTF_8));
  }

  /** Replaces a file with binary content, atomically and durably. */
  public void write(String name, byte[] content) throws IOException {
    var temp = tempFileOf(name);
    try (var out = new FileOutputStream(temp.toFile())) {
      out.write(content);
      out.getFD().sync();
    }
    Files.move(temp, path.resolve(name), ATOMIC_MOVE);
    syncFolder();
  }

  /** Durably deletes a file if it exists. */
  public void delete(String name) throws IOException {
    Files.deleteIfExists(path.resolve(name));
    syncFolder();
  }

  private void syncFolder() throws IOException {
    try (var folder = FileChannel.open(path)) {
      folder.force(true);
    }
  }

  /** Replaces a file atomically, without fsync. A power loss may revert or empty the file. */
  public void writeWithoutSync(String name, String text) throws IOException {
    Files.move(Files.writeString(tempFileOf(name), text), path.resolve(name), ATOMIC_MOVE);
  }

  private Path tempFileOf(String name) throws IOException {
    return Files.createDirectories(path).resolve(name + TEMP_SUFFIX);
  }
}
