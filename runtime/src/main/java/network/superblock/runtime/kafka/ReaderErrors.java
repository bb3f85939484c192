package network.superblock.runtime.kafka;

import java.time.Duration;
import network.superblock.runtime.lifecycle.Reason;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.MessageListenerContainer;

/** What becomes of a consumer's own errors: a receiver's are dealt with before. */
final class ReaderErrors implements CommonErrorHandler {

  private static final Duration PAUSE = Duration.ofMillis(500);

  private final Delivery delivery;

  ReaderErrors(Delivery delivery) {
    this.delivery = delivery;
  }

  @Override
  public void handleOtherException(
      Exception thrown,
      Consumer<?, ?> consumer,
      MessageListenerContainer container,
      boolean batchListener) {
    switch (thrown) {
      case OffsetOutOfRangeException e when endsBefore(e, consumer) -> waitForRecords(e, consumer);
      // The records that come next are gone: whoever must read all of them cannot go on.
      case InvalidOffsetException _ -> delivery.fail(thrown);
      default -> delivery.waits("a consumer met an error and goes on: " + Reason.of(thrown));
    }
  }

  /** Whether the topic has lost its last records: those that were read, and nothing else. */
  private static boolean endsBefore(OffsetOutOfRangeException thrown, Consumer<?, ?> consumer) {
    var places = thrown.offsetOutOfRangePartitions();
    var oldest = consumer.beginningOffsets(places.keySet());
    return places.entrySet().stream()
        .allMatch(place -> place.getValue() >= oldest.getOrDefault(place.getKey(), 0L));
  }

  /** An operator puts them back. Until then it is as if Kafka were away. */
  private void waitForRecords(OffsetOutOfRangeException thrown, Consumer<?, ?> consumer) {
    delivery.waits(
        "a topic has lost its last records, and is read on when they are back: " + thrown);
    // Without the leader epoch, by which the client would refuse the place for ever.
    thrown.offsetOutOfRangePartitions().forEach(consumer::seek);
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void handleBatch(
      Exception thrown,
      ConsumerRecords<?, ?> data,
      Consumer<?, ?> consumer,
      MessageListenerContainer container,
      Runnable invokeListener) {
    delivery.fail(thrown);
  }
}
