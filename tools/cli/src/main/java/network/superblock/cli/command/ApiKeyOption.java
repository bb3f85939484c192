package network.superblock.cli.command;

import java.nio.file.Path;
import java.util.Optional;
import network.superblock.messages.file.TextFile;
import network.superblock.messages.file.UnusableFileException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option for the API key with which a command authenticates. */
public final class ApiKeyOption {

  private static final String VARIABLE = "SUPERBLOCK_API_KEY";

  // The API key itself is never a command-line argument, because those appear in the process list.
  @Option(
      names = "--api-key-file",
      paramLabel = "<file>",
      description = "a file that holds the API key; or set " + VARIABLE)
  private @Nullable Path file;

  public Optional<String> read() {
    try {
      var key = file == null ? System.getenv().getOrDefault(VARIABLE, "") : TextFile.read(file);
      if (file == null && key.isBlank()) {
        return Optional.empty();
      }
      if (key.strip().matches("\\p{Graph}+")) {
        return Optional.of(key.strip());
      }
      var source = file == null ? VARIABLE : file;
      throw new RefusedException(source + " holds no API key: an API key is one word");
    } catch (UnusableFileException e) {
      throw new RefusedException("the API key cannot be read from " + e.getMessage());
    }
  }
}
