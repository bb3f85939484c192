package network.superblock.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

import network.superblock.ethereum.Bytes;

/** Sanitizes untrusted text so that it is safe to store, log and print to a terminal. */
public final class UntrustedText {

  /** The maximum length of sanitized text, in UTF-8 bytes. */
  public static final int MAX_BYTES = 256;

  private static final int SHOWN_BYTES = 36;

  private UntrustedText() {}

  /**
   * Truncates text to {@link #MAX_BYTES} at a character boundary. Replaces line breaks, terminal
   * control characters and bidirectional overrides with '?'.
   */
  public static String clean(String text) {
    return clean(text, MAX_BYTES);
  }

  /** Sanitizes text like {@link #clean(String)}, but truncates it to {@code maxBytes}. */
  public static String clean(String text, int maxBytes) {
    var cleaned = new StringBuilder();
    var bytes = 0;
    for (var i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
      var character = isVisible(text.codePointAt(i)) ? text.codePointAt(i) : '?';
      bytes += character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
      if (bytes > maxBytes) {
        break;
      }
      cleaned.appendCodePoint(character);
    }
    return cleaned.toString();
  }

  /**
   * Replaces the characters that {@link #clean(String)} removes, except for line feeds and tabs,
   * with JSON's escapes. JSON text therefore keeps its meaning.
   */
  public static String escape(String text) {
    var escaped = new StringBuilder();
    for (var character : text.codePoints().toArray()) {
      if (isVisible(character) || character == '\n' || character == '\t') {
        escaped.appendCodePoint(character);
      } else {
        for (var unit : Character.toChars(character)) {
          escaped.append("\\u%04x".formatted((int) unit));
        }
      }
    }
    return escaped.toString();
  }

  /** Truncates untrusted bytes, and formats them as ASCII if printable and otherwise as hex. */
  public static String wordOrHex(Bytes bytes) {
    var word = new String(start(bytes).toArray(), US_ASCII);
    return word.matches("\\p{Graph}+") ? word + ellipsis(bytes) : hex(bytes);
  }

  /** Formats untrusted bytes as hex, truncated with an ellipsis if they are long. */
  public static String hex(Bytes bytes) {
    return start(bytes) + ellipsis(bytes);
  }

  private static Bytes start(Bytes bytes) {
    return bytes.slice(0, Math.min(bytes.size(), SHOWN_BYTES));
  }

  private static String ellipsis(Bytes bytes) {
    return bytes.size() > SHOWN_BYTES ? "..." : "";
  }

  private static boolean isVisible(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          false;
      default -> true;
    };
  }
}
