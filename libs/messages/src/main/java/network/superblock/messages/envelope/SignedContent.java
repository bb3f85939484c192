package network.superblock.messages.envelope;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.MessageType;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.NetworkId;
import network.superblock.protocol.StoredFormat;
import network.superblock.protocol.Term;

/** The fields that a Kafka record's signature covers. */
record SignedContent(
    NetworkId network,
    Topic topic,
    Bytes key,
    String type,
    Sender sender,
    Term term,
    Bytes value,
    Optional<StoredFormat> format) {

  private static final byte[] DOMAIN = "superblock.envelope.v1".getBytes(UTF_8);

  /** Creates the content of a record in format version 1, which has no format header. */
  SignedContent(
      NetworkId network,
      Topic topic,
      Bytes key,
      MessageType type,
      Sender sender,
      Term term,
      Bytes value) {
    this(network, topic, key, type.wireName(), sender, term, value, Optional.empty());
  }

  Hash32 digest() {
    var sha256 = sha256();
    add(sha256, DOMAIN);
    add(sha256, network.value().getBytes(UTF_8));
    add(sha256, topic.topicName().getBytes(UTF_8));
    add(sha256, key.toArray());
    add(sha256, type.getBytes(UTF_8));
    add(sha256, sender.id().getBytes(UTF_8));
    add(sha256, ByteBuffer.allocate(Long.BYTES).putLong(term.value()).array());
    add(sha256, value.toArray());
    format.ifPresent(mark -> add(sha256, mark.toString().getBytes(UTF_8)));
    return Hash32.of(sha256.digest());
  }

  /** Hashes a field with a length prefix, so that field boundaries are unambiguous. */
  private static void add(MessageDigest digest, byte[] field) {
    digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(field.length).array());
    digest.update(field);
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
