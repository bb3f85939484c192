package network.superblock.messages.file;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;

/** Reads a small UTF-8 file that a user has saved, such as a key or a list of properties. */
public final class TextFile {

  private static final int MAX_BYTES = 1 << 20;

  private TextFile() {}

  /**
   * Returns a file's text, without the byte-order mark that some editors add.
   *
   * @throws UnusableFileException if the file cannot be read
   */
  public static String read(Path file) {
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new IOException("it is too large");
      }
      return Files.readString(file).replaceFirst("^\uFEFF", "");
    } catch (IOException e) {
      var cause =
          switch (e) {
            case NoSuchFileException _ -> "there is no such file";
            case AccessDeniedException _ -> "its permissions deny access";
            case CharacterCodingException _ -> "its encoding is not UTF-8. Save it as UTF-8";
            default -> e.getMessage();
          };
      throw new UnusableFileException(file, cause);
    }
  }

  /**
   * Reads a file and parses its text.
   *
   * @param parser refuses a text with an {@link IllegalArgumentException} that quotes no secret
   * @throws UnusableFileException if the file cannot be read, or the parser refuses it
   */
  public static <T> T parse(Path file, Function<String, T> parser) {
    var text = read(file);
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new UnusableFileException(file, e.getMessage());
    }
  }
}
