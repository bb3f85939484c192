package network.superblock.service.kafka;

import network.superblock.messages.Topic;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.ProtocolMessage;

/**
 * A message to append to a Kafka topic. The record's key is derived from the message.
 *
 * @param term the writer's leadership epoch, if it writes to the slot topic or as a rollup's active
 *     sequencer; otherwise 0
 */
public record OutgoingMessage(Topic topic, Term term, ProtocolMessage message) {

  private static final Term NO_TERM = new Term(0);

  public static OutgoingMessage of(Topic topic, ProtocolMessage message) {
    return new OutgoingMessage(topic, NO_TERM, message);
  }
}
