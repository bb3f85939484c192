package network.superblock.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiReader;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;

/** Reads ABI-encoded values in order. Bad input causes an {@link AbiMismatchException}. */
final class AbiValues {

  private final Iterator<Hash32> topics;
  private final Bytes encoded;
  private int index;

  private interface Read<T> {
    T get() throws network.superblock.ethereum.abi.MalformedAbiException;
  }

  AbiValues(Bytes encoded) {
    this(Collections.emptyIterator(), encoded);
  }

  /** Creates a reader over an event log: first its indexed arguments, then those in its data. */
  AbiValues(ContractLog log) {
    this(log.topics().stream().skip(1).iterator(), log.data());
  }

  private AbiValues(Iterator<Hash32> topics, Bytes encoded) {
    this.topics = topics;
    this.encoded = encoded;
  }

  Hash32 word() {
    return topics.hasNext() ? topics.next() : read(() -> new AbiReader(encoded).word(index++));
  }

  ChainId chainId() {
    return read(() -> AbiReader.chain(word()));
  }

  Address address() {
    return read(() -> AbiReader.address(word()));
  }

  long number() {
    return read(() -> AbiReader.number(word()));
  }

  Slot slot() {
    return new Slot(number());
  }

  RollupKind kind() {
    var number = number();
    if (number == 0) {
      return RollupKind.STANDALONE;
    }
    if (number == 1) {
      return RollupKind.OP_STACK;
    }
    throw new AbiMismatchException("unknown kind of rollup: " + number);
  }

  SuperblockNumber superblockNumber() {
    return new SuperblockNumber(number());
  }

  BigInteger integer() {
    return new BigInteger(1, word().toArray());
  }

  boolean flag() {
    return number() == 1;
  }

  Bytes bytes() {
    return read(() -> new AbiReader(encoded).bytes(index++));
  }

  String text() {
    return new String(bytes().toArray(), UTF_8);
  }

  /**
   * Returns a reader for the next ABI value, an array or dynamic struct, by following its offset.
   */
  AbiValues nested() {
    return from(number());
  }

  <T> List<T> list(Function<AbiValues, T> element) {
    var array = nested();
    var length = array.number();
    var elements = array.from(AbiWord.SIZE);
    return Stream.generate(() -> element.apply(elements)).limit(length).toList();
  }

  private AbiValues from(long offset) {
    if (offset > encoded.size()) {
      throw new AbiMismatchException("an offset points beyond the end");
    }
    return new AbiValues(encoded.slice((int) offset, encoded.size()));
  }

  private static <T> T read(Read<T> value) {
    try {
      return value.get();
    } catch (network.superblock.ethereum.abi.MalformedAbiException e) {
      throw new AbiMismatchException(e.reason());
    }
  }
}
