package network.superblock.ethereum;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.HexFormat;
import java.util.Locale;
import network.superblock.ethereum.hash.Keccak256;

/** A 20-byte Ethereum address. */
public record Address(Bytes bytes) implements Comparable<Address> {

  public static final Address ZERO = Address.of(new byte[20]);

  public Address {
    if (bytes.size() != 20) {
      throw new IllegalArgumentException("an address has 20 bytes, not " + bytes.size());
    }
  }

  public static Address of(byte... value) {
    return new Address(Bytes.of(value));
  }

  /** Parses a hex address. Spring looks for a method of this name when it binds a setting. */
  public static Address valueOf(String hex) {
    return fromHex(hex);
  }

  /**
   * Parses 40 hex digits, with or without {@code 0x}. Letters in mixed case are an EIP-55 checksum.
   *
   * @throws IllegalArgumentException if the text is no address, or its checksum is wrong
   */
  public static Address fromHex(String hex) {
    var digits = hex.startsWith("0x") ? hex.substring(2) : hex;
    if (digits.length() != 40 || !digits.chars().allMatch(HexFormat::isHexDigit)) {
      throw new IllegalArgumentException("an address is 0x and 40 hex digits");
    }
    var lower = digits.toLowerCase(Locale.ROOT);
    var isMixedCase = !digits.equals(lower) && !digits.equals(digits.toUpperCase(Locale.ROOT));
    if (isMixedCase && !digits.equals(checksummed(lower))) {
      // Do not show the valid checksum, or users would copy the mistyped address from the error.
      throw new IllegalArgumentException(
          "the address has a wrong EIP-55 checksum, so it is probably mistyped");
    }
    return new Address(Bytes.fromHex(digits));
  }

  private static String checksummed(String lower) {
    var hash = HexFormat.of().formatHex(Keccak256.hash(lower.getBytes(US_ASCII)));
    var digits = lower.toCharArray();
    for (var i = 0; i < digits.length; i++) {
      if (HexFormat.fromHexDigit(hash.charAt(i)) >= 8) {
        digits[i] = Character.toUpperCase(digits[i]);
      }
    }
    return new String(digits);
  }

  public byte[] toArray() {
    return bytes.toArray();
  }

  @Override
  public int compareTo(Address other) {
    return bytes.compareTo(other.bytes);
  }

  @Override
  public String toString() {
    return bytes.toString();
  }
}
