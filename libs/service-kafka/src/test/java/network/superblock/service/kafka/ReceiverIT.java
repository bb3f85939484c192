package network.superblock.service.kafka;

import static network.superblock.service.kafka.Messages.outgoing;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.superblock.messages.Topic;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What becomes of a reader whose receiver fails, for a while or for good. */
@Timeout(180)
@Tag("acceptance")
class ReceiverIT extends TopicReading {

  @Test
  void repeatsARecordUntilAnOutageIsOver() throws Exception {
    closing(queue.writer("test")).append(outgoing(1)).get();
    var calls = new AtomicInteger();
    read(
        Set.of(Topic.XT),
        ReadFrom.beginning(),
        _ -> {
          if (calls.incrementAndGet() < 3) {
            throw new UnavailableException("Postgres is away", new IllegalStateException());
          }
        });
    await().until(() -> calls.get() == 3);
    assertThat(factory.stopped).isNotDone();
  }

  @Test
  void aReceiverThatFailsStopsTheService() throws Exception {
    closing(queue.writer("test")).append(outgoing(1)).get();
    var failure = new IllegalStateException("cannot know");
    read(
        Set.of(Topic.XT),
        ReadFrom.beginning(),
        _ -> {
          throw failure;
        });
    assertThat(factory.stopped.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isSameAs(failure);
  }

  @Test
  void closingInterruptsAReceiverThatBlocks() throws Exception {
    closing(queue.writer("test")).append(outgoing(1)).get();
    var entered = new CountDownLatch(1);
    var reader =
        slots.read(
            "test",
            Set.of(Topic.XT),
            ReadFrom.beginning(),
            _ -> {
              entered.countDown();
              new CountDownLatch(1).await();
            });
    entered.await();
    reader.close();
    assertThat(factory.stopped).isNotDone();
  }
}
