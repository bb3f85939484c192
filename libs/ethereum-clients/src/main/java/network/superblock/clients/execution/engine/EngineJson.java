package network.superblock.clients.execution.engine;

import java.math.BigInteger;
import java.util.Optional;
import java.util.function.Function;
import network.superblock.clients.execution.rpc.Hex;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Maps the Engine API's types to and from JSON, with numbers and byte strings in 0x-hex. */
public final class EngineJson {

  /** Ignores unknown JSON fields, and rejects a missing one unless it is an {@link Optional}. */
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(hex())
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private EngineJson() {}

  private static SimpleModule hex() {
    var module = new SimpleModule("hex");
    add(module, long.class, Hex::of, Hex::quantity);
    add(module, BigInteger.class, Hex::of, Hex::integer);
    add(module, Bytes.class, Bytes::toString, Hex::bytes);
    add(module, Hash32.class, Hash32::toString, Hex::hash);
    add(module, Address.class, Address::toString, Hex::address);
    return module;
  }

  private static <T> void add(
      SimpleModule module, Class<T> type, Function<T, String> write, Function<JsonNode, T> read) {
    module.addSerializer(
        type,
        new ValueSerializer<T>() {
          @Override
          public void serialize(T value, JsonGenerator json, SerializationContext context) {
            json.writeString(write.apply(value));
          }
        });
    module.addDeserializer(
        type,
        new ValueDeserializer<T>() {
          @Override
          public T deserialize(JsonParser json, DeserializationContext context) {
            return read.apply(context.readTree(json));
          }
        });
  }
}
