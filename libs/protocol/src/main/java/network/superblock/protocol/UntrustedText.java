package network.superblock.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;

import network.superblock.ethereum.Bytes;

/** Makes text that a stranger has chosen safe to store, to log and to show on a terminal. */
public final class UntrustedText {

  /** The most bytes of UTF-8 that a cleaned text has. */
  public static final int MAX_BYTES = 256;

  private static final int SHOWN_BYTES = 36;

  private UntrustedText() {}

  /**
   * Cuts a text to {@link #MAX_BYTES}, between two characters. A question mark replaces each
   * character that could start a new line, command a terminal or reverse the text around it.
   */
  public static String clean(String text) {
    return clean(text, MAX_BYTES);
  }

  /** Cleans a text in the same way, and cuts it to this many bytes of UTF-8. */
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

  /** Shows the start of some bytes: as a word if they are printable ASCII, or else in hex. */
  public static String wordOrHex(Bytes bytes) {
    var word = new String(start(bytes).toArray(), US_ASCII);
    return word.matches("\\p{Graph}+") ? word + ellipsis(bytes) : hex(bytes);
  }

  /** Shows the start of some bytes in hex. */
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
