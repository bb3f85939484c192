package network.superblock.embedded.ethereum;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.embedded.StartFailedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;

/** Backs up anvil's state file, which anvil overwrites in place, so a kill can truncate it. */
record StateFile(Path path) {

  private static final Logger log = LoggerFactory.getLogger(StateFile.class);

  private Path copy() {
    return path.resolveSibling("state-copy.json");
  }

  boolean isEmpty() {
    return !Files.exists(path);
  }

  /**
   * Backs up the state file, unless anvil is in the middle of writing it. The file grows with the
   * chain, so it is never loaded into memory.
   */
  void backUp() {
    try {
      if (isEmpty() || isCopied()) {
        return;
      }
      var next = path.resolveSibling("state-next.json");
      Files.copy(path, next, REPLACE_EXISTING, COPY_ATTRIBUTES);
      // Discard the backup if anvil wrote its state file meanwhile, as it may mix two versions.
      if (!isWhole(next) || Files.mismatch(next, path) != -1) {
        Files.delete(next);
        return;
      }
      Files.move(next, copy(), ATOMIC_MOVE, REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot copy " + path, e);
    }
  }

  private boolean isCopied() throws IOException {
    return Files.exists(copy())
        && Files.getLastModifiedTime(path).equals(Files.getLastModifiedTime(copy()));
  }

  /**
   * Restores anvil's state file from its backup if the file is truncated.
   *
   * @throws StartFailedException if the file is truncated and there is no backup
   */
  void repair() {
    try {
      if (isEmpty() || isWhole(path)) {
        return;
      }
      if (!Files.exists(copy())) {
        throw new StartFailedException(
            path + " is truncated and has no backup: delete it to begin a new chain");
      }
      log.warn("{} is truncated: restoring its backup, a few seconds older", path);
      Files.copy(copy(), path, REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + path, e);
    }
  }

  static boolean isWhole(Path file) {
    try (var json = JsonMapper.shared().createParser(file)) {
      return json.nextToken() != null && json.skipChildren().hasToken(JsonToken.END_OBJECT);
    } catch (JacksonException _) {
      return false;
    }
  }
}
