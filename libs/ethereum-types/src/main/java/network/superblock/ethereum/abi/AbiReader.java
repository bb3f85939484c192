package network.superblock.ethereum.abi;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;

/** Reads the arguments of {@code abi.encode(...)} by their position. */
public final class AbiReader {

  private final Bytes encoded;

  public AbiReader(Bytes encoded) {
    this.encoded = encoded;
  }

  /**
   * Reads the 32-byte ABI word at {@code index}.
   *
   * @throws MalformedAbiException if the encoding is too short
   */
  public Hash32 word(int index) throws MalformedAbiException {
    return new Hash32(slice((long) index * AbiWord.SIZE, AbiWord.SIZE));
  }

  /**
   * Decodes the ABI argument at {@code index} as an address.
   *
   * @throws MalformedAbiException if the encoding is too short or the padding is not zero
   */
  public Address address(int index) throws MalformedAbiException {
    return address(word(index));
  }

  /**
   * Decodes the ABI argument at {@code index} as {@code bytes}.
   *
   * @throws MalformedAbiException if its offset or its length points beyond the encoding
   */
  public Bytes bytes(int index) throws MalformedAbiException {
    var offset = size(word(index));
    var length = size(new Hash32(slice(offset, AbiWord.SIZE)));
    return slice((long) offset + AbiWord.SIZE, length);
  }

  /**
   * Decodes the ABI argument at {@code index} as an array of chain ids.
   *
   * @throws MalformedAbiException if the array is truncated, or holds an invalid chain id
   */
  public List<ChainId> chains(int index) throws MalformedAbiException {
    long offset = size(word(index));
    var length = size(new Hash32(slice(offset, AbiWord.SIZE)));
    var chains = new ArrayList<ChainId>();
    for (long i = 1; i <= length; i++) {
      chains.add(chain(new Hash32(slice(offset + i * AbiWord.SIZE, AbiWord.SIZE))));
    }
    return chains;
  }

  /**
   * Decodes an ABI word as an address.
   *
   * @throws MalformedAbiException if the padding is not zero
   */
  public static Address address(Hash32 word) throws MalformedAbiException {
    var address = new Address(word.bytes().slice(12, AbiWord.SIZE));
    if (!AbiWord.of(address).equals(word)) {
      throw new MalformedAbiException("an address is padded with " + word);
    }
    return address;
  }

  /**
   * Decodes an ABI word as a chain id.
   *
   * @throws MalformedAbiException if it is not a valid chain id
   */
  public static ChainId chain(Hash32 word) throws MalformedAbiException {
    var value = number(word);
    if (value == 0) {
      throw new MalformedAbiException("no chain has the id 0");
    }
    return new ChainId(value);
  }

  /**
   * Decodes an ABI word as a number.
   *
   * @throws MalformedAbiException if it is above 2^63 - 1
   */
  public static long number(Hash32 word) throws MalformedAbiException {
    var value = new BigInteger(1, word.toArray());
    if (value.bitLength() >= Long.SIZE) {
      throw new MalformedAbiException("a number is above 2^63 - 1: " + value);
    }
    return value.longValue();
  }

  private int size(Hash32 word) throws MalformedAbiException {
    var size = number(word);
    if (size > encoded.size()) {
      throw new MalformedAbiException("an offset points beyond the end");
    }
    return (int) size;
  }

  private Bytes slice(long from, int length) throws MalformedAbiException {
    if (from + length > encoded.size()) {
      throw new MalformedAbiException("the encoding ends early");
    }
    return encoded.slice((int) from, (int) from + length);
  }
}
