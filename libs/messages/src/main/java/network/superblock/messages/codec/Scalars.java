package network.superblock.messages.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.v1.RollupV1;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.UntrustedText;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Bundle;

/**
 * Converts hashes, addresses and ids to and from protobuf fields. Decoding a non-canonical value
 * throws an {@link IllegalArgumentException}.
 */
final class Scalars {

  static final int MAX_CHAINS = 4096;

  static final int MAX_XTS = 1 << 17;

  private Scalars() {}

  static ByteString write(Bytes value) {
    return UnsafeByteOperations.unsafeWrap(value.toArray());
  }

  static List<ByteString> write(List<Bytes> values) {
    return values.stream().map(Scalars::write).toList();
  }

  static Bytes bytes(ByteString value) {
    return Bytes.of(value.toByteArray());
  }

  static List<Bytes> bytes(List<ByteString> values, int max, String field) {
    requireAtMost(max, values, field);
    return values.stream().map(Scalars::bytes).toList();
  }

  static ByteString write(Hash32 value) {
    return write(value.bytes());
  }

  static Hash32 hash(ByteString value, String field) {
    require(value.size() == 32, field, "has " + value.size() + " bytes, not 32");
    return new Hash32(bytes(value));
  }

  static ByteString write(XtId value) {
    return write(value.hash());
  }

  static XtId xtId(ByteString value) {
    return new XtId(hash(value, "xt_id"));
  }

  static List<ByteString> writeXts(Collection<XtId> xts) {
    return xts.stream().map(Scalars::write).toList();
  }

  /** Reads xT ids in order, and refuses duplicates. */
  static List<XtId> xtIds(List<ByteString> values, String field) {
    requireAtMost(MAX_XTS, values, field);
    var xts = values.stream().map(Scalars::xtId).toList();
    require(new TreeSet<>(xts).size() == xts.size(), field, "names an xT twice");
    return xts;
  }

  /**
   * Decodes a bundle's xT ids. The first id has its own protobuf field, for compatibility with the
   * Compose Network's specification, which votes on one xT at a time.
   */
  static List<XtId> bundleIds(ByteString first, List<ByteString> more) {
    requireAtMost(Bundle.MAX_SIZE - 1, more, "more_xt_ids");
    return xtIds(Stream.concat(Stream.of(first), more.stream()).toList(), "more_xt_ids");
  }

  static <T> List<T> allButFirst(List<T> items) {
    return items.subList(1, items.size());
  }

  static ByteString write(Address value) {
    return write(value.bytes());
  }

  static Address address(ByteString value, String field) {
    require(value.size() == 20, field, "has " + value.size() + " bytes, not 20");
    return new Address(bytes(value));
  }

  static ByteString write(ChainId chain) {
    var size = (Long.SIZE - Long.numberOfLeadingZeros(chain.value()) + 7) / 8;
    var minimal = new byte[size];
    for (var i = 0; i < size; i++) {
      minimal[i] = (byte) (chain.value() >>> (8 * (size - 1 - i)));
    }
    return UnsafeByteOperations.unsafeWrap(minimal);
  }

  static ChainId chainId(ByteString value, String field) {
    require(!value.isEmpty(), field, "is missing");
    require(value.size() <= Long.BYTES, field, "exceeds 63 bits");
    require(value.byteAt(0) != 0, field, "has a leading zero");
    var chain = 0L;
    for (var i = 0; i < value.size(); i++) {
      chain = (chain << 8) | (value.byteAt(i) & 0xff);
    }
    require(chain > 0, field, "exceeds 63 bits");
    return new ChainId(chain);
  }

  static List<ByteString> writeChains(Collection<ChainId> chains) {
    return chains.stream().map(Scalars::write).toList();
  }

  static SortedSet<ChainId> chainIds(List<ByteString> values, String field) {
    requireAtMost(MAX_CHAINS, values, field);
    var chains = new TreeSet<ChainId>();
    for (var value : values) {
      require(chains.add(chainId(value, field)), field, "names a chain twice");
    }
    return chains;
  }

  static Slot slot(long value) {
    require(value != 0, "slot", "is missing");
    return new Slot(value);
  }

  static RollupV1.Instance write(InstanceId instance) {
    return RollupV1.Instance.newBuilder()
        .setSlot(instance.slot().value())
        .setXtSequenceNumber(instance.sequence().value())
        .build();
  }

  static InstanceId instance(RollupV1.Instance in) {
    return instance(in.getSlot(), in.getXtSequenceNumber());
  }

  static InstanceId instance(long slot, long sequence) {
    return new InstanceId(slot(slot), new SequenceNumber(sequence));
  }

  static VoteNumber voteNumber(int value) {
    require(value > 0, "vote_number", "is missing or exceeds 31 bits");
    return new VoteNumber(value);
  }

  /** Decodes and sanitizes human-readable text, which is untrusted and gets logged. */
  static String text(ByteString value, String field) {
    var max = UntrustedText.MAX_BYTES;
    require(value.size() <= max, field, "is longer than " + max + " bytes");
    require(value.isValidUtf8(), field, "is not UTF-8");
    return UntrustedText.clean(value.toStringUtf8());
  }

  static <W, K extends Comparable<K>, V> SortedMap<K, V> map(
      List<W> items, int max, String field, Function<W, K> key, Function<W, V> value) {
    requireAtMost(max, items, field);
    var map = new TreeMap<K, V>();
    for (var item : items) {
      var before = map.put(key.apply(item), value.apply(item));
      require(before == null, field, "has the same key twice");
    }
    return map;
  }

  static void requireAtMost(int max, List<?> items, String field) {
    require(items.size() <= max, field, "has " + items.size() + " items, more than " + max);
  }

  static void require(boolean holds, String field, String problem) {
    if (!holds) {
      throw new IllegalArgumentException(field + " " + problem);
    }
  }
}
