package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import network.superblock.messages.Topic;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/**
 * A load balancer without a way to the broker takes connections, and they stay unresponsive for
 * good.
 */
@Timeout(180)
@Tag("nightly")
class UnresponsiveBrokerIT {

  @Test
  void theAdminClientGivesUpTheConnectionsThatItOpenedInAPartition() {
    var port = Port.findFree();
    try (var link = TcpProxy.to(port);
        var _ =
            EmbeddedKafka.start(
                KafkaOptions.temporary()
                    .on(port)
                    .with(Map.of("advertised.listeners", "PLAINTEXT://" + addressOf(link))));
        var broker =
            new KafkaBroker(
                new ClientSettings(
                    new KafkaProperties(), () -> List.of(addressOf(link)), TopicReading.SLOTS),
                ClientFactory.TOPICS,
                Topic.DEFAULT_PARTITIONS)) {
      TopicReading.await().ignoreExceptions().untilAsserted(broker::open);
      var isUnresponsive = new AtomicBoolean(true);

      link.holding(
          _ -> isUnresponsive.get(),
          () -> {
            for (var claim = 0; claim < 5; claim++) {
              assertThatThrownBy(() -> broker.requireSlotsUpTo(0))
                  .isInstanceOf(UnavailableException.class);
            }
            isUnresponsive.set(false);

            TopicReading.await()
                .ignoreException(UnavailableException.class)
                .untilAsserted(() -> broker.requireSlotsUpTo(0));
          });
    }
  }

  private static String addressOf(TcpProxy link) {
    return Port.fixed(link.port()).address();
  }
}
