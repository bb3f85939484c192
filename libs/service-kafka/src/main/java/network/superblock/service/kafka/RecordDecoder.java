package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeHeader;
import network.superblock.messages.envelope.EnvelopeVerifier;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.messages.envelope.SenderKeys;
import network.superblock.messages.envelope.SignedRecord;
import network.superblock.messages.envelope.Verification;
import network.superblock.messages.envelope.Verification.Refused;
import network.superblock.messages.envelope.Verification.Verified;
import network.superblock.messages.log.ReceivedRecord;
import network.superblock.protocol.NetworkId;
import network.superblock.service.lifecycle.UnavailableException;
import network.superblock.service.tracing.XtTracer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Verifies and decodes records. A refused record becomes a dead letter. */
final class RecordDecoder {

  /**
   * The topics whose records determine the network's state, and that only the publisher writes. A
   * reader that skipped one of their records would diverge from the others.
   */
  private static final Set<Topic> NEVER_SKIPPED =
      Set.of(Topic.SLOT, Topic.BLOCK_VERDICT, Topic.SUPERBLOCK);

  /** A later release wrote a record that this release can neither read nor skip. */
  static final class NewerFormatException extends RuntimeException {
    NewerFormatException(ConsumerRecord<?, ?> record, String reason) {
      super(
          "%s-%d, offset %d: %s"
              .formatted(record.topic(), record.partition(), record.offset(), reason));
    }
  }

  private final NetworkId network;
  private final KeyRing ring;
  private final DeadLetters deadLetters;
  private final XtTracer tracer;
  private final SenderClocks clocks;

  RecordDecoder(
      NetworkId network,
      KeyRing ring,
      DeadLetters deadLetters,
      XtTracer tracer,
      SenderClocks clocks) {
    this.network = network;
    this.ring = ring;
    this.deadLetters = deadLetters;
    this.tracer = tracer;
    this.clocks = clocks;
  }

  /**
   * Verifies and decodes a Kafka record. Returns empty if the record is invalid.
   *
   * @throws UnavailableException if a record of the slot topic cannot be verified without L1
   * @throws NewerFormatException if the reader must not pass the record
   */
  Optional<ReceivedRecord> decode(ConsumerRecord<byte[], byte[]> record, SenderKeys keys) {
    var topic = Topic.named(record.topic()).orElseThrow();
    var time = Instant.ofEpochMilli(record.timestamp());
    return switch (verify(topic, record, new EnvelopeVerifier(network, keys))) {
      case Verified valid -> {
        var sender = valid.sender();
        var message = valid.message();
        tracer.received(topic, message, time, header(record, EnvelopeHeader.TRACE_PARENT));
        clocks.read(sender, time);
        yield Optional.of(
            new ReceivedRecord(
                topic, record.partition(), record.offset(), time, sender, valid.term(), message));
      }
      case Refused refused when mustNotSkip(topic, record, refused) ->
          throw new NewerFormatException(record, refused.detail());
      case Refused refused -> {
        deadLetters.put(topic, record, refused);
        yield Optional.empty();
      }
    };
  }

  /**
   * Returns whether a refused record has a newer format and matters to every reader. Its key must
   * still be registered, so that revoking a stolen key unblocks the readers.
   */
  private boolean mustNotSkip(Topic topic, ConsumerRecord<byte[], byte[]> record, Refused refused) {
    return refused.reason() == Verification.Fault.NEWER_FORMAT
        && NEVER_SKIPPED.contains(topic)
        && verify(topic, record, new EnvelopeVerifier(network, ring.since(Long.MAX_VALUE)))
            .equals(refused);
  }

  static Optional<String> header(ConsumerRecord<?, ?> record, EnvelopeHeader name) {
    var header = Optional.ofNullable(record.headers().lastHeader(name.key()));
    return header.map(Header::value).map(value -> new String(value, UTF_8));
  }

  private Verification verify(
      Topic topic, ConsumerRecord<byte[], byte[]> record, EnvelopeVerifier verifier) {
    if (record.value() == null) {
      return new Refused(Verification.Fault.MALFORMED, "no value");
    }
    var headers = new ArrayList<SignedRecord.Header>();
    for (var header : record.headers()) {
      headers.add(new SignedRecord.Header(header.key(), bytes(header.value())));
    }
    var signed = new SignedRecord(topic, bytes(record.key()), headers, bytes(record.value()));
    var first = verifier.verify(signed);
    if (!(first instanceof Refused(var reason, _)) || reason != Verification.Fault.UNKNOWN_KEY) {
      return first;
    }
    try {
      ring.refresh();
    } catch (UnavailableException e) {
      // L1 is unreachable, so the record's unknown signing key cannot be looked up. On the slot
      // topic, throw and retry, because all readers must accept the same records. On other topics,
      // verify with the keys already known, so that one sender cannot block the others.
      if (topic == Topic.SLOT) {
        throw e;
      }
    }
    return verifier.verify(signed);
  }

  private static Bytes bytes(byte @Nullable [] value) {
    return value == null ? Bytes.EMPTY : Bytes.of(value);
  }
}
