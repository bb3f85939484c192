package network.superblock.market;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;
import org.web3j.abi.TypeEncoder;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;

/** Encodes calls and structs whose values each fill one word of the ABI. */
final class Words {

  private Words() {}

  static Bytes call(String signature, Object... values) {
    return hash(signature).bytes().slice(0, 4).concat(of(values));
  }

  /** Encodes a Uniswap multicall. */
  static Bytes multicall(Bytes... calls) {
    var parts = Stream.of(calls).map(it -> new DynamicBytes(it.toArray())).toList();
    return call("multicall(bytes[])", (long) AbiWord.SIZE)
        .concat(
            Bytes.fromHex(
                "0x" + TypeEncoder.encode(new DynamicArray<>(DynamicBytes.class, parts))));
  }

  static Hash32 hash(String text) {
    return Keccak256.hash(Bytes.of(text.getBytes(US_ASCII)));
  }

  static Bytes of(Object... values) {
    return Stream.of(values).map(value -> word(value).bytes()).reduce(Bytes.EMPTY, Bytes::concat);
  }

  private static Hash32 word(Object value) {
    return switch (value) {
      case Hash32 word -> word;
      case Address address -> AbiWord.of(address);
      case ChainId chain -> AbiWord.of(chain);
      case Long number -> AbiWord.of(number);
      case BigInteger number -> Hash32.fromHex("%064x".formatted(number));
      default -> throw new IllegalArgumentException("no word for " + value.getClass());
    };
  }
}
