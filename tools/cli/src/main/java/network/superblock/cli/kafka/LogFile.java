package network.superblock.cli.kafka;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.cli.command.RefusedException;

/** Reads and writes a slot topic as a file with one record on each line. */
public final class LogFile {

  private LogFile() {}

  @FunctionalInterface
  public interface Reader {

    void take(LogLine line) throws IOException;
  }

  @FunctionalInterface
  interface Source {

    void readTo(Reader reader) throws IOException;
  }

  /**
   * Reads a dump of the slot topic, one record per line.
   *
   * @throws RefusedException if the file is not such a dump
   */
  static void read(Path file, Reader reader) throws IOException {
    try (var lines = Files.newBufferedReader(file)) {
      for (var text = lines.readLine(); text != null; text = lines.readLine()) {
        reader.take(parse(text, file));
      }
    } catch (CharacterCodingException e) {
      throw new RefusedException(file + " is not a file from 'replay --save': it is not text");
    }
  }

  /** Writes a file, and replaces an existing one only when the new one is complete. */
  static void write(Path file, Source source) throws IOException {
    var folder = file.toAbsolutePath().getParent();
    var draft = Files.createTempFile(folder, file.getFileName() + ".", ".part");
    try {
      try (var out = Files.newBufferedWriter(draft)) {
        source.readTo(line -> out.append(line.text()).append('\n'));
      }
      Files.move(draft, file, ATOMIC_MOVE, REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  private static LogLine parse(String text, Path file) {
    try {
      return LogLine.parse(text);
    } catch (IllegalArgumentException e) {
      throw new RefusedException(file + " is not a file from 'replay --save': " + e.getMessage());
    }
  }
}
