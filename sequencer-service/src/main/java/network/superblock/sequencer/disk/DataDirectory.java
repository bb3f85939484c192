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

/** The folder of {@code superblock.sequencer.data-dir}. */
public record DataDirectory(Path path) {

  public static final String SETTING = "superblock.sequencer.data-dir";

  private static final int LONGEST = 64 << 10;

  /** On our own clock, two processes may share the folder while one replaces the other. */
  private static final String DRAFT = ".draft-" + UUID.randomUUID();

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

  /** Replaces a file in one step, and returns once a loss of power can no longer undo that. */
  public void write(String name, String text) throws IOException {
    write(name, text.getBytes(UTF_8));
  }

  /** Does the same with any content. */
  public void write(String name, byte[] content) throws IOException {
    var draft = draftOf(name);
    try (var out = new FileOutputStream(draft.toFile())) {
      out.write(content);
      out.getFD().sync();
    }
    Files.move(draft, path.resolve(name), ATOMIC_MOVE);
    syncFolder();
  }

  /** Deletes a file if it exists, and returns once a loss of power can no longer undo that. */
  public void delete(String name) throws IOException {
    Files.deleteIfExists(path.resolve(name));
    syncFolder();
  }

  private void syncFolder() throws IOException {
    try (var folder = FileChannel.open(path)) {
      folder.force(true);
    }
  }

  /** Replaces a file in one step. A loss of power may undo that, or leave the file empty. */
  public void writeWithoutWaiting(String name, String text) throws IOException {
    Files.move(Files.writeString(draftOf(name), text), path.resolve(name), ATOMIC_MOVE);
  }

  private Path draftOf(String name) throws IOException {
    return Files.createDirectories(path).resolve(name + DRAFT);
  }
}
