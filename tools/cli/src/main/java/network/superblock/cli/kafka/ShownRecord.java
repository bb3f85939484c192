package network.superblock.cli.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.MessageType;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.envelope.EnvelopeHeader;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Formats a Kafka record, or its decoding error, for display. Ignores the signature. */
final class ShownRecord {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS").withZone(ZoneId.systemDefault());

  private final ConsumerRecord<byte[], byte[]> record;
  private final Decoding decoding;
  private final JsonNode message;

  ShownRecord(ConsumerRecord<byte[], byte[]> record) {
    this.record = record;
    this.decoding =
        record.value() == null
            ? new Decoding.Malformed("it has no value")
            : MessageCodec.decode(Bytes.of(record.value()));
    this.message =
        decoding instanceof Decoding.Decoded decoded
            ? PlainJson.of(decoded.message())
            : JsonMapper.shared().nullNode();
  }

  /** Formats the record as one line, with local time, partition, offset and sender. */
  String line() {
    var refusal = header(EnvelopeHeader.REFUSAL).map(text -> "  refused: " + text).orElse("");
    return "%s  %d:%d  %s  %s%s"
        .formatted(
            TIME.format(time()),
            record.partition(),
            record.offset(),
            header(EnvelopeHeader.SENDER).orElse("nobody"),
            text(),
            refusal);
  }

  JsonNode json() {
    var json = JsonMapper.shared().createObjectNode();
    json.put("topic", record.topic()).put("partition", record.partition());
    json.put("offset", record.offset()).put("time", time().toString());
    json.put("key", key()).put("text", text());
    for (var name : EnvelopeHeader.values()) {
      header(name).ifPresent(text -> json.put(name.key(), text));
    }
    switch (decoding) {
      case Decoding.Decoded _ -> json.set("message", message);
      case Decoding.Malformed(var reason) -> json.put("unreadable", reason);
    }
    return json;
  }

  String key() {
    return record.key() == null ? "" : new String(record.key(), UTF_8);
  }

  boolean hasType(String name) {
    return decoding instanceof Decoding.Decoded(_, var decoded)
        && MessageType.of(decoded).wireName().equals(name);
  }

  boolean namesChain(String chain) {
    return key().equals(chain)
        || names(chain, "chain", "from", "source", "destination", "requests", "blocks", "heads");
  }

  /** Returns true if one of the named fields, anywhere in the Kafka message, holds the value. */
  boolean names(String value, String... fields) {
    return Stream.of(fields)
        .flatMap(field -> message.findValues(field).stream())
        .flatMap(found -> found.isArray() ? found.valueStream() : Stream.of(found))
        .anyMatch(found -> found.has(value) || found.asString("").equals(value));
  }

  private String text() {
    return switch (decoding) {
      case Decoding.Decoded(var _, var decoded) -> MessageText.of(decoded);
      case Decoding.Malformed(var reason) ->
          "unreadable record of %d bytes: %s"
              .formatted(Math.max(record.serializedValueSize(), 0), reason);
    };
  }

  private Instant time() {
    return Instant.ofEpochMilli(record.timestamp());
  }

  private Optional<String> header(EnvelopeHeader name) {
    var header = record.headers().lastHeader(name.key());
    return header == null || header.value() == null
        ? Optional.empty()
        : Optional.of(new String(header.value(), UTF_8));
  }
}
