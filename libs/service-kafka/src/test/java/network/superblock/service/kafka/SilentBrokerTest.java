package network.superblock.service.kafka;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import network.superblock.embedded.Port;
import network.superblock.embedded.TcpProxy;
import network.superblock.service.lifecycle.UnavailableException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;

/** A paused broker, or a load balancer without a way to it, takes a connection and says nothing. */
@Timeout(180)
class SilentBrokerTest extends TopicReading {

  @Test
  void theAdminClientGivesUpAConnectionThatNeverAnswers() {
    var port = Integer.parseInt(network.bootstrapServers().replaceFirst(".*:", ""));
    var link = closing(TcpProxy.to(Port.fixed(port)));
    var settings =
        new ClientSettings(new KafkaProperties(), () -> List.of("127.0.0.1:" + link.port()), SLOTS);
    var broker = closing(new KafkaBroker(settings, ClientFactory.TOPICS));
    var isFirst = new AtomicBoolean(true);

    link.holding(
        _ -> isFirst.getAndSet(false),
        () ->
            await()
                .ignoreException(UnavailableException.class)
                .untilAsserted(() -> broker.requireSlotsUpTo(0)));
  }
}
