package network.superblock.service.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.MessageType;
import network.superblock.messages.RecordKey;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.message.ProtocolMessage;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A member of the network with a good key and a signer of its own, which signs whatever it is
 * given: ours refuses to speak for others.
 */
public record Impostor(String network, Sender sender, SigningKey key) {

  /** The record as the wire format has it, for any topic but the slot topic. */
  public ProducerRecord<byte[], byte[]> sign(Topic topic, ProtocolMessage message) {
    var type = MessageType.of(message).wireName();
    var recordKey = RecordKey.of(message).toArray();
    var value = MessageCodec.encode(sender, message).toArray();
    return sign(topic, recordKey, type, value, List.of());
  }

  /** A record of a type that only Superblock 9.1.0 knows, in format version 99. */
  ProducerRecord<byte[], byte[]> signNewer(Topic topic) {
    var format = "99 9.1.0";
    var record =
        sign(topic, new byte[] {1}, "invented", new byte[] {-1}, List.of(format.getBytes(UTF_8)));
    add(record, "sbcp-format", format);
    return record;
  }

  private ProducerRecord<byte[], byte[]> sign(
      Topic topic, byte[] recordKey, String type, byte[] value, List<byte[]> more) {
    var fields =
        new ArrayList<>(
            List.of(
                "superblock.envelope.v1".getBytes(UTF_8),
                network.getBytes(UTF_8),
                topic.topicName().getBytes(UTF_8),
                recordKey,
                type.getBytes(UTF_8),
                sender.id().getBytes(UTF_8),
                new byte[Long.BYTES],
                value));
    fields.addAll(more);
    var digest = digest(fields);
    var record = new ProducerRecord<>(topic.topicName(), recordKey, value);
    add(record, "sbcp-message-type", type);
    add(record, "sbcp-sender", sender.id());
    add(record, "sbcp-key-id", key.address().toString());
    add(record, "sbcp-signature", key.sign(digest).bytes().toHex());
    add(record, "sbcp-term", "0");
    return record;
  }

  private static void add(ProducerRecord<byte[], byte[]> record, String header, String text) {
    record.headers().add(header, text.getBytes(UTF_8));
  }

  private static Hash32 digest(List<byte[]> fields) {
    try {
      var sha256 = MessageDigest.getInstance("SHA-256");
      for (var field : fields) {
        sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
        sha256.update(field);
      }
      return Hash32.of(sha256.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
