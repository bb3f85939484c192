package network.superblock.bench.kafka;

import java.time.Duration;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;

/** Runs a Kafka consumer on a dedicated thread. */
public final class BackgroundConsumer implements AutoCloseable {

  private static final Duration POLL = Duration.ofMillis(500);

  private final KafkaConsumer<byte[], byte[]> consumer;
  private final Thread thread;

  private BackgroundConsumer(KafkaConsumer<byte[], byte[]> consumer, Thread thread) {
    this.consumer = consumer;
    this.thread = thread;
  }

  /** Passes each record to the listener, in order. Closing the result closes the consumer. */
  public static BackgroundConsumer start(
      KafkaConsumer<byte[], byte[]> consumer,
      String name,
      Consumer<ConsumerRecord<byte[], byte[]>> listener) {
    var thread = Thread.ofPlatform().daemon().name(name).start(() -> listen(consumer, listener));
    return new BackgroundConsumer(consumer, thread);
  }

  private static void listen(
      KafkaConsumer<byte[], byte[]> consumer, Consumer<ConsumerRecord<byte[], byte[]>> listener) {
    try (consumer) {
      while (true) {
        for (var record : consumer.poll(POLL)) {
          listener.accept(record);
        }
      }
    } catch (WakeupException _) {
      // The consumer is being closed, so polling stops.
    }
  }

  @Override
  public void close() {
    consumer.wakeup();
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
