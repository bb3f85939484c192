package network.superblock.service.postgres;

import io.r2dbc.postgresql.codec.Json;
import java.nio.ByteBuffer;
import java.util.function.Function;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Role;
import network.superblock.messages.Sender;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;
import org.springframework.data.r2dbc.dialect.PostgresDialect;

/**
 * Converts the protocol's value types to and from SQL: numbers as {@code bigint}, and hashes,
 * addresses and messages as {@code bytea}. A repository query cannot return such a value directly,
 * only as a field of a Java record.
 */
public final class ProtocolConverters {

  // A placeholder sender for messages stored in Postgres. Their encoding requires a sender, but
  // nothing reads it.
  private static final Sender STORE = new Sender.Publisher(Role.BLOCK_STORE_SERVICE, "store");

  private ProtocolConverters() {}

  /** Returns the R2DBC converters for the protocol's types, plus a service's own converters. */
  public static R2dbcCustomConversions conversions(ConverterBuilder... own) {
    var shared =
        Stream.of(
            number(ChainId.class, ChainId::new, ChainId::value),
            number(Slot.class, Slot::new, Slot::value),
            number(Term.class, Term::new, Term::value),
            number(BlockNumber.class, BlockNumber::new, BlockNumber::value),
            number(SequenceNumber.class, SequenceNumber::new, SequenceNumber::value),
            number(SuperblockNumber.class, SuperblockNumber::new, SuperblockNumber::value),
            binary(Bytes.class, bytes -> bytes, bytes -> bytes),
            binary(Hash32.class, Hash32::new, Hash32::bytes),
            binary(Address.class, Address::new, Address::bytes),
            binary(XtId.class, bytes -> new XtId(new Hash32(bytes)), id -> id.hash().bytes()),
            binary(ProtocolMessage.class, ProtocolConverters::decode, ProtocolConverters::encode),
            ConverterBuilder.writing(JsonRows.class, Json.class, JsonRows::toJson));
    return R2dbcCustomConversions.of(
        PostgresDialect.INSTANCE, Stream.concat(shared, Stream.of(own)).toList());
  }

  /** Encodes a message for storage in its wire format, which every later version still reads. */
  static Bytes encode(ProtocolMessage message) {
    return MessageCodec.encode(STORE, message);
  }

  /**
   * Decodes a protocol message stored in Postgres.
   *
   * @throws IllegalStateException if the bytes are corrupt
   */
  public static ProtocolMessage decode(Bytes stored) {
    return switch (MessageCodec.decode(stored)) {
      case Decoding.Decoded(_, var message) -> message;
      case Decoding.Malformed(var reason) ->
          throw new IllegalStateException("a stored message cannot be read: " + reason);
    };
  }

  private static <T> Object number(Class<T> type, Function<Long, T> read, Function<T, Long> write) {
    return ConverterBuilder.reading(Long.class, type, read).andWriting(write);
  }

  public static <T> ConverterBuilder binary(
      Class<T> type, Function<Bytes, T> read, Function<T, Bytes> write) {
    return ConverterBuilder.reading(ByteBuffer.class, type, column -> read.apply(bytes(column)))
        .andWriting(value -> ByteBuffer.wrap(write.apply(value).toArray()));
  }

  private static Bytes bytes(ByteBuffer column) {
    var bytes = new byte[column.remaining()];
    column.duplicate().get(bytes);
    return Bytes.of(bytes);
  }
}
