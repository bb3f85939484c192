package network.superblock.api;

import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.Term;
import network.superblock.protocol.XtId;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/**
 * A Jackson module that maps the protocol's byte strings to 0x-hex, and its integer types to JSON
 * numbers.
 */
public final class ProtocolJson extends SimpleModule {

  private static final String AMOUNT = "[0-9]{1,78}";

  private final Map<Class<?>, String> strings = new HashMap<>();
  private final Set<Class<?>> numbers = new HashSet<>();

  public ProtocolJson() {
    super("protocol");
    hex(Bytes.class, "([0-9a-fA-F]{2})*", Bytes::fromHex);
    hex(Hash32.class, "[0-9a-fA-F]{64}", Hash32::fromHex);
    hex(Address.class, "[0-9a-fA-F]{40}", Address::fromHex);
    hex(XtId.class, "[0-9a-fA-F]{64}", XtId::fromHex);
    number(ChainId.class, ChainId::value, ChainId::new);
    number(Slot.class, Slot::value, Slot::new);
    number(BlockNumber.class, BlockNumber::value, BlockNumber::new);
    number(SuperblockNumber.class, SuperblockNumber::value, SuperblockNumber::new);
    number(SequenceNumber.class, SequenceNumber::value, SequenceNumber::new);
    number(Term.class, Term::value, Term::new);
    // Serialize wei amounts as strings, because they can exceed JavaScript's safe integers.
    strings.put(Wei.class, "^" + AMOUNT + "$");
    addSerializer(Wei.class, ToStringSerializer.instance);
    readWith(Wei.class, ProtocolJson::readAmount);
    addKeyDeserializer(
        ChainId.class,
        new KeyDeserializer() {
          @Override
          public ChainId deserializeKey(String key, DeserializationContext context) {
            return new ChainId(Long.parseLong(key));
          }
        });
  }

  /** Returns the Java types that are serialized as JSON strings, each with its values' regex. */
  public Map<Class<?>, String> strings() {
    return Map.copyOf(strings);
  }

  /** Returns the Java types that are serialized as JSON integers, which all fit in 63 bits. */
  public Set<Class<?>> numbers() {
    return Set.copyOf(numbers);
  }

  private <T> void hex(Class<T> type, String digits, Function<String, T> parse) {
    strings.put(type, "^0x" + digits + "$");
    addSerializer(type, ToStringSerializer.instance);
    readWith(type, in -> parse.apply(readHex(in)));
  }

  private <T> void number(Class<T> type, ToLongFunction<T> value, LongFunction<T> make) {
    numbers.add(type);
    addSerializer(
        type,
        new ValueSerializer<T>() {
          @Override
          public void serialize(T number, JsonGenerator out, SerializationContext context) {
            out.writeNumber(value.applyAsLong(number));
          }
        });
    readWith(type, in -> make.apply(readLong(in)));
  }

  private <T> void readWith(Class<T> type, Function<JsonParser, T> read) {
    addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser in, DeserializationContext context) {
            try {
              return read.apply(in);
            } catch (IllegalArgumentException e) {
              throw context.instantiationException(type, e);
            }
          }
        });
  }

  private static String readHex(JsonParser in) {
    if (in.currentToken() != JsonToken.VALUE_STRING) {
      throw new IllegalArgumentException("must be 0x-hex in a string");
    }
    var text = in.getString();
    if (!text.startsWith("0x")) {
      throw new IllegalArgumentException("hex must start with 0x");
    }
    return text;
  }

  private static Wei readAmount(JsonParser in) {
    if (in.currentToken() != JsonToken.VALUE_STRING || !in.getString().matches(AMOUNT)) {
      throw new IllegalArgumentException("must be decimal digits in a string");
    }
    return new Wei(new BigInteger(in.getString()));
  }

  private static long readLong(JsonParser in) {
    if (in.currentToken() != JsonToken.VALUE_NUMBER_INT) {
      throw new IllegalArgumentException("must be a whole number");
    }
    if (in.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
      throw new IllegalArgumentException("must fit 63 bits");
    }
    return in.getLongValue();
  }
}
