package network.superblock.protocol;

import java.util.regex.Pattern;

/**
 * Removes secrets from URLs before they reach a log, a health report or an error. Providers put
 * passwords and API keys into the user info, the path and the query, so only the scheme, the host
 * and the port are shown.
 */
public final class Redaction {

  private static final String HIDDEN = "...";
  private static final Pattern URL = Pattern.compile("(?s)([\\w:+.-]+://)(.*)");

  /**
   * Matches the user info, the hosts and the rest. The rest must have no '@', because what looks
   * like a host could then be the start of a password that contains a '/'.
   */
  private static final Pattern AFTER_SCHEME =
      Pattern.compile("(?:[^/?#]*@)?([-\\w.:,\\[\\]]*)([/?#][^@]*|)");

  /** Matches what follows a scheme, without the punctuation of the sentence around the URL. */
  private static final Pattern IN_TEXT = Pattern.compile("(?<=://)\\S*[^\\s.,:;'\")\\]]");

  /** Kafka quotes the part of a login that it cannot parse, which may be part of the password. */
  private static final Pattern IN_KAFKA_LOGIN = Pattern.compile("(?<=').*(?=' in JAAS config)");

  private Redaction() {}

  /**
   * Returns a URL's scheme, host and port, followed by "/..." if it has a path or a query. The URL
   * may be malformed, and text that has no scheme is hidden entirely.
   */
  public static String ofUrl(String url) {
    var parts = URL.matcher(url);
    return parts.matches() ? parts.group(1) + hostsOf(parts.group(2)) : HIDDEN;
  }

  /** Redacts every URL and Kafka login in a text, such as the message of a library's exception. */
  public static String ofText(String text) {
    var withoutLogin = IN_KAFKA_LOGIN.matcher(text).replaceAll(HIDDEN);
    return IN_TEXT.matcher(withoutLogin).replaceAll(url -> hostsOf(url.group()));
  }

  /** Redacts the part of a URL that follows the scheme. */
  private static String hostsOf(String afterScheme) {
    var parts = AFTER_SCHEME.matcher(afterScheme);
    if (!parts.matches()) {
      return HIDDEN;
    }
    var rest = parts.group(2);
    return parts.group(1) + (rest.length() > 1 ? "/" + HIDDEN : rest);
  }
}
