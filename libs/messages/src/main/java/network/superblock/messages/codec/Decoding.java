package network.superblock.messages.codec;

import network.superblock.messages.Sender;
import network.superblock.protocol.message.ProtocolMessage;

/** The result of decoding a record's value. Bad input gives a result, never an exception. */
public sealed interface Decoding {

  record Decoded(Sender sender, ProtocolMessage message) implements Decoding {}

  /**
   * The value is not a message of this protocol.
   *
   * @param reason human-readable text for the dead-letter topic; names the field if possible
   */
  record Malformed(String reason) implements Decoding {}
}
