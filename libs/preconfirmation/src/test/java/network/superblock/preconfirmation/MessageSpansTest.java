package network.superblock.preconfirmation;

import static java.util.stream.Collectors.toMap;
import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.preconfirmation;
import static network.superblock.preconfirmation.Samples.signed;
import static network.superblock.preconfirmation.Samples.txList;
import static network.superblock.preconfirmation.TestNode.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.protobuf.ByteString;
import io.micrometer.common.KeyValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.LoggerFactory;

/** Each message leaves one span and one line that say the same. */
@Timeout(120)
class MessageSpansTest {

  private static final String LISTS = "rawTxLists";
  private static final String COMMITMENTS = "preconfirmationCommitments";

  private final Logger logger = (Logger) LoggerFactory.getLogger(SdkMetrics.class);
  private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
  private final TestNode a = TestNode.start();
  private final TestNode b = TestNode.start(TestNode.longTimeoutConfig()).connect(a);

  @BeforeEach
  void listen() {
    lines.start();
    logger.addAppender(lines);
    logger.setLevel(Level.DEBUG);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(lines);
    logger.setLevel(null);
    a.close();
    b.close();
  }

  @Test
  void tellOfPeerTopicHashDeduplicationAndVerdict() {
    var protocols = b.sdk().config().protocols();
    var block = chain(1).getFirst();
    a.sdk().publish(block, txList(1)).join();
    expect(LISTS, idOf(protocols.txListTopic(), txList(1).encode()), "new");
    expect(COMMITMENTS, idOf(protocols.commitmentTopic(), block.encode()), "new");

    // As after a restart: the storage knows it, gossip does not.
    var known = txList(2).encode();
    var id = idOf(protocols.txListTopic(), known);
    b.sdk().storage().markSeen(id, TestNode.CLOCK.instant().plus(Duration.ofMinutes(1)));
    a.sdk().publish(txList(2)).join();
    expect(LISTS, id, "message_known", ValidationOutcome.ignored(ValidationReason.DUPLICATE));

    b.sdk().storage().storeTxList(txList(3), Instant.EPOCH);
    a.sdk().publish(txList(3)).join();
    expect(
        LISTS,
        idOf(protocols.txListTopic(), txList(3).encode()),
        "content_known",
        ValidationOutcome.ignored(ValidationReason.DUPLICATE));

    var forged = signed(preconfirmation(1, Samples.GENESIS), Samples.OTHER_KEY).encode();
    var topic = protocols.commitmentTopic();
    a.node().host().gossip().publish(topic, forged).toCompletableFuture().join();
    expect(
        COMMITMENTS,
        idOf(topic, forged),
        "new",
        ValidationOutcome.ignored(ValidationReason.WRONG_SLOT_SIGNER));
    assertThat(b.metrics().spans("p2p.message")).as("one for each message").hasSize(5);
    assertThat(b.metrics().ended.getFirst().getHighCardinalityKeyValues())
        .as("these make no meters")
        .extracting(KeyValue::getKey)
        .containsExactly("hash", "peer");
  }

  private void expect(String topic, MessageId hash, String deduplication) {
    expect(topic, hash, deduplication, ValidationOutcome.valid());
  }

  private void expect(
      String topic, MessageId hash, String deduplication, ValidationOutcome outcome) {
    var span =
        Map.of(
            "peer",
            a.id().toString(),
            "topic",
            topic,
            "hash",
            hash.toString(),
            "deduplication",
            deduplication,
            "outcome",
            SdkMetrics.label(outcome.status()),
            "reason",
            outcome.reason().label(),
            "verdict",
            SdkMetrics.label(outcome.verdict()));
    eventually("the span " + span, () -> b.metrics().spans("p2p.message").contains(span));
    assertThat(linesOf(hash)).singleElement().isEqualTo(span);
  }

  private List<Map<String, Object>> linesOf(MessageId hash) {
    return List.copyOf(lines.list).stream()
        .filter(line -> line.getMessage().equals("handled"))
        .map(line -> line.getKeyValuePairs().stream().collect(toMap(p -> p.key, p -> p.value)))
        .filter(line -> hash.toString().equals(line.get("hash")))
        .toList();
  }

  private static MessageId idOf(String topic, ByteString payload) {
    return MessageId.of(topic, payload);
  }
}
