package network.superblock.service.postgres;

import io.r2dbc.postgresql.codec.Json;
import java.util.Collection;
import java.util.function.Function;
import network.superblock.api.ProtocolJson;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.ProtocolMessage;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializerBase;

/**
 * Passes many rows to a query as one {@code jsonb} parameter. Read records with {@code
 * jsonb_populate_recordset(NULL::my_table, :rows)}, where a field {@code chainId} fills the column
 * {@code chain_id}. Read single values with {@code jsonb_array_elements_text(:rows)} and a cast.
 */
public record JsonRows(Collection<?> rows) {

  static final JsonMapper JSON =
      JsonMapper.builder()
          .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
          .addModule(new ProtocolJson())
          .addModule(
              new SimpleModule("bytea")
                  .addSerializer(bytea(Bytes.class, bytes -> bytes))
                  .addSerializer(bytea(Hash32.class, Hash32::bytes))
                  .addSerializer(bytea(Address.class, Address::bytes))
                  .addSerializer(bytea(XtId.class, id -> id.hash().bytes()))
                  .addSerializer(bytea(ProtocolMessage.class, ProtocolConverters::encode)))
          .build();

  public static <T> JsonRows of(Collection<T> items, Function<? super T, ?> toRow) {
    return new JsonRows(items.stream().map(toRow).toList());
  }

  /** Runs an SQL statement with these rows as its parameter, or skips it if there are no rows. */
  public <T> Flux<T> ifAny(Function<JsonRows, ? extends Publisher<T>> statement) {
    return rows.isEmpty() ? Flux.empty() : Flux.from(statement.apply(this));
  }

  Json toJson() {
    return Json.of(JSON.writeValueAsString(rows));
  }

  private static <T> ValueSerializer<?> bytea(Class<T> type, Function<T, Bytes> bytes) {
    return new ToStringSerializerBase(type) {
      @Override
      public String valueToString(Object value) {
        return "\\x" + bytes.apply(type.cast(value)).toHex();
      }
    };
  }
}
