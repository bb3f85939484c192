package network.superblock.ethereum.signature;

import java.util.HexFormat;

/** Parses a 32-byte secret. Errors say what is wrong with the text, and never quote it. */
public final class HexSecret {

  private static final int DIGITS = 64;

  private HexSecret() {}

  /**
   * Parses 64 hex digits, with or without {@code 0x} and surrounding whitespace.
   *
   * @param kind what errors call the secret, such as {@code a private key}
   * @throws IllegalArgumentException if the text is anything else
   */
  public static byte[] parse(String kind, String text) {
    var digits = text.strip().replaceFirst("^0x", "");
    var isHex = digits.chars().allMatch(HexFormat::isHexDigit);
    if (!isHex || digits.length() != DIGITS) {
      throw new IllegalArgumentException(
          "%s is %d hex digits, but this %s"
              .formatted(kind, DIGITS, isHex ? "has " + digits.length() : otherFormat(digits)));
    }
    return HexFormat.of().parseHex(digits);
  }

  private static String otherFormat(String text) {
    if (text.startsWith("{")) {
      return "is JSON. If it is a keystore, decrypt it and use the key inside";
    }
    return text.startsWith("-----") ? "is PEM. Export it in hex" : "has other characters";
  }
}
