package network.superblock.sequencer.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Keeps the mode over a restart, as one word in a file. */
record ModeFile(Path file) {

  private static final int LONGEST = 64;

  /**
   * Reads the mode. A new rollup has no file, and starts in {@code observe}.
   *
   * @throws IllegalArgumentException if the file cannot be read or holds something else
   */
  Mode read() {
    try (var content = Files.newInputStream(file)) {
      return Mode.of(new String(content.readNBytes(LONGEST), UTF_8).strip());
    } catch (NoSuchFileException _) {
      return Mode.OBSERVE;
    } catch (IOException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "superblock.sequencer.op-stack.mode-file: %s must hold off, observe or on"
              .formatted(file),
          e);
    }
  }

  /** Replaces the file in one step, so that a crash leaves the old mode or the new one. */
  void write(Mode mode) throws IOException {
    var next = file.resolveSibling(file.getFileName() + ".new");
    try (var out = new FileOutputStream(next.toFile())) {
      out.write((mode.label() + "\n").getBytes(UTF_8));
      out.getFD().sync();
    }
    Files.move(next, file, ATOMIC_MOVE);
  }
}
