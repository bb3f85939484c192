package network.superblock.ethereum;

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

  public static Address fromHex(String hex) {
    return new Address(Bytes.fromHex(hex));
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
