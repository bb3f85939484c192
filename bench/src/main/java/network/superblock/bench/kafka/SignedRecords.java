package network.superblock.bench.kafka;

import java.time.Instant;
import network.superblock.wire.envelope.SignedRecord;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Signed records as Kafka's clients have them. */
public final class SignedRecords {

  private SignedRecords() {}

  public static ProducerRecord<byte[], byte[]> toKafka(SignedRecord signed, Instant at) {
    var record =
        new ProducerRecord<byte[], byte[]>(
            signed.topic().topicName(),
            null,
            at.toEpochMilli(),
            signed.key().isEmpty() ? null : signed.key().toArray(),
            signed.value().toArray());
    for (var header : signed.headers())
      record.headers().add(header.key(), header.value().toArray());
    return record;
  }
}
