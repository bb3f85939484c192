package network.superblock.service.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;

/**
 * An opaque pagination cursor: the sort key of the last item returned.
 *
 * @param key the sort key, in a service-specific format
 */
public record Cursor(String key) {

  /**
   * Parses a cursor returned with a previous page.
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

  /** Parses the cursor's key as a non-negative number, or throws a {@link ProblemException}. */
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

  /** Encodes the pagination cursor as URL-safe Base64. */
  public String text() {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8));
  }

  private static ProblemException invalid() {
    return ProblemType.INVALID_PARAMETER.exception("cursor must come from a previous page");
  }
}
