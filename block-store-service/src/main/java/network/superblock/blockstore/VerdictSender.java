package network.superblock.blockstore;

import java.util.List;
import java.util.concurrent.ExecutionException;
import network.superblock.messages.Topic;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.service.kafka.OutgoingMessage;
import network.superblock.service.kafka.TopicWriter;
import network.superblock.service.lifecycle.UnavailableException;
import org.springframework.stereotype.Component;

/** Writes to the verdict topic. */
@Component
final class VerdictSender {

  private final TopicWriter verdictTopic;

  VerdictSender(TopicWriter verdictTopic) {
    this.verdictTopic = verdictTopic;
  }

  /**
   * Sends the messages and waits for Kafka's acknowledgement.
   *
   * @throws UnavailableException if the write fails; some messages may still be in the topic
   */
  void send(List<? extends ProtocolMessage> messages) throws InterruptedException {
    if (messages.isEmpty()) {
      return;
    }
    var records =
        messages.stream().map(each -> OutgoingMessage.of(Topic.BLOCK_VERDICT, each)).toList();
    try {
      var _ = verdictTopic.append(records).get();
    } catch (ExecutionException e) {
      throw new UnavailableException("the verdict topic cannot be written", e);
    }
  }
}
