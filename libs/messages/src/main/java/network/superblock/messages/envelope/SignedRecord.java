package network.superblock.messages.envelope;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;

/**
 * A Kafka record that is about to be written, or was read and is not verified yet.
 *
 * @param key empty stands for Kafka's null
 * @param headers all headers in their original order, including duplicates
 */
public record SignedRecord(Topic topic, Bytes key, List<Header> headers, Bytes value) {

  // An upper bound on the bytes that Kafka's batch format adds to a single record.
  private static final int BATCH_OVERHEAD = 100;
  // The bytes that encode the lengths of one Kafka header's key and value.
  private static final int LENGTHS = 10;

  public SignedRecord {
    headers = List.copyOf(headers);
  }

  public record Header(String key, Bytes value) {

    static Header of(EnvelopeHeader name, String text) {
      return new Header(name.key(), Bytes.of(text.getBytes(UTF_8)));
    }
  }

  /** Returns a header's text if the record has that header exactly once. */
  public Optional<String> header(EnvelopeHeader name) {
    var values = headers.stream().filter(header -> header.key().equals(name.key())).toList();
    return values.size() == 1
        ? Optional.of(new String(values.getFirst().value().toArray(), UTF_8))
        : Optional.empty();
  }

  /** Returns an upper bound of the Kafka batch size, which {@code max.message.bytes} limits. */
  int size() {
    var headerBytes =
        headers.stream()
            .mapToInt(header -> header.key().length() + header.value().size() + LENGTHS)
            .sum();
    return BATCH_OVERHEAD + key.size() + value.size() + headerBytes;
  }

  /** Adds a W3C trace header, unless the record would then be too large for its topic. */
  public SignedRecord tracedBy(String traceParent) {
    var traced = with(EnvelopeHeader.TRACE_PARENT, traceParent);
    return traced.size() <= topic.maxMessageBytes() ? traced : this;
  }

  /** Returns a copy of the Kafka record with this header, replacing any of the same name. */
  public SignedRecord with(EnvelopeHeader name, String text) {
    var others = headers.stream().filter(header -> !header.key().equals(name.key()));
    var all = Stream.concat(others, Stream.of(Header.of(name, text))).toList();
    return new SignedRecord(topic, key, all, value);
  }
}
