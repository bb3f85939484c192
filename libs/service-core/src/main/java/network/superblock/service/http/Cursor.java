package network.superblock.service.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/**
 * A place in a list, opaque to the caller: the sort key of the last item that was seen.
 *
 * @param key the service's own notation
 */
public record Cursor(String key) {

  /**
   * Reads a cursor that a page has named.
   *
   * @throws ProblemException if {@code text} is not a cursor
   */
  public static Cursor parse(String text) {
    try {
      return new Cursor(new String(Base64.getUrlDecoder().decode(text), UTF_8));
    } catch (IllegalArgumentException _) {
      throw invalid();
    }
  }

  public static Cursor of(long key) {
    return new Cursor(Long.toString(key));
  }

  /** Reads the key as a number from 0 on, or throws a {@link ProblemException}. */
  public long asLong() {
    try {
      var number = Long.parseLong(key);
      if (number < 0) {
        throw invalid();
      }
      return number;
    } catch (NumberFormatException _) {
      throw invalid();
    }
  }

  /** Encodes the cursor for the caller. */
  public String text() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
  }

  private static ProblemException invalid() {
    return ProblemType.INVALID_PARAMETER.exception("cursor must come from a previous page");
  }
}
