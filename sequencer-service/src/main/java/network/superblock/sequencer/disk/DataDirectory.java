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

/** The folder of {@code superblock.sequencer.data-dir}. It holds small text files. */
public record DataDirectory(Path path) {

  public static final String SETTING = "superblock.sequencer.data-dir";

  private static final int LONGEST = 64 << 10;

  /** Two processes may share the folder while one replaces the other. */
  private static final String DRAFT = ".draft-" + UUID.randomUUID();

  /** Reads the first 64 KiB of a file; empty if there is no such file. */
  public Optional<String> read(String name) throws IOException {
    try (var content = Files.newInputStream(path.resolve(name))) {
      return Optional.of(new String(content.readNBytes(LONGEST), UTF_8));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** Replaces a file in one step, and returns once a loss of power can no longer undo that. */
  public void write(String name, String text) throws IOException {
    var draft = Files.createDirectories(path).resolve(name + DRAFT);
    try (var out = new FileOutputStream(draft.toFile())) {
      out.write(text.getBytes(UTF_8));
      out.getFD().sync();
    }
    Files.move(draft, path.resolve(name), ATOMIC_MOVE);
    try (var folder = FileChannel.open(path)) {
      folder.force(true);
    }
  }
}
