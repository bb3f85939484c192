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

/**
 * Keeps a copy of anvil's state file. Anvil overwrites the file in place, so a kill can cut it off.
 */
record StateFile(Path path) {

  private static final Logger log = LoggerFactory.getLogger(StateFile.class);

  private Path copy() {
    return path.resolveSibling("state-copy.json");
  }

  boolean isEmpty() {
    return !Files.exists(path);
  }

  /**
   * Copies the file if it is whole now; if the node is just writing it, the last copy stays. The
   * file grows with the chain and is never held in memory.
   */
  void backUp() {
    try {
      if (isEmpty() || isCopied()) {
        return;
      }
      var next = path.resolveSibling("state-next.json");
      Files.copy(path, next, REPLACE_EXISTING, COPY_ATTRIBUTES);
      // If anvil wrote meanwhile, the copy may mix two versions.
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
   * Replaces a truncated file with the copy.
   *
   * @throws StartFailedException if the file is truncated and there is no copy
   */
  void repair() {
    try {
      if (isEmpty() || isWhole(path)) {
        return;
      }
      if (!Files.exists(copy())) {
        throw new StartFailedException(
            path + " is cut off and has no copy: delete it to begin a new chain");
      }
      log.warn("{} is cut off: going on from its copy, a few seconds older", path);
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
