package network.superblock.messages.codec;

import network.superblock.messages.Sender;
import network.superblock.protocol.message.ProtocolMessage;

/** The result of decoding a record's value. Bad input gives a result, never an exception. */
public sealed interface Decoding {

  record Decoded(Sender sender, ProtocolMessage message) implements Decoding {}

  /**
   * The Kafka record's value could not be decoded as a protocol message.
   *
   * @param reason a human-readable error, which names the invalid field if possible
   */
  record Malformed(String reason) implements Decoding {}
}
