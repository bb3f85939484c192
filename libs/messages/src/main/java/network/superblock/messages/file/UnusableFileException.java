package network.superblock.messages.file;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A user's file cannot be used. The message names the file and the cause, and is safe to show. */
public final class UnusableFileException extends IllegalArgumentException {

  UnusableFileException(Path file, @Nullable String cause) {
    super(file + ": " + cause);
  }
}
