package network.superblock.service.kafka;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import network.superblock.ethereum.signature.Signer;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.service.tracing.XtTracer;
import network.superblock.testkit.TestNetwork;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.util.unit.DataSize;

/** Makes {@link TopicClients} whose keys the test controls, and whose meters and stop it sees. */
final class ClientFactory {

  static final TopicProperties TOPICS =
      new TopicProperties(
          true, (short) 1, 1, Duration.ofDays(7), DataSize.ofGigabytes(1), Duration.ofDays(30));

  final RegisteredKeys keys = new RegisteredKeys();
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final CompletableFuture<Throwable> stopped = new CompletableFuture<>();

  private final TestNetwork network;
  private final List<AutoCloseable> open = new ArrayList<>();

  ClientFactory(TestNetwork network) {
    this.network = network;
  }

  /** Returns the clients of a sender with a registered key. */
  TopicClients join(Sender sender) {
    var key = TestNetwork.keyOf(sender);
    keys.register(sender, key, Long.MAX_VALUE);
    return clients(sender, key);
  }

  TopicClients clients(Sender sender, Signer key) {
    var settings = settings(sender);
    var clock = network.clock();
    var deadLetters = closing(new DeadLetters(settings, meters, clock));
    return new TopicClients(
        new EnvelopeSigner(TestNetwork.ID, sender, key),
        settings,
        closing(new KafkaBroker(settings, TOPICS, Topic.DEFAULT_PARTITIONS)),
        new RefusedWrites(clock),
        new RecordDecoder(
            TestNetwork.ID, keys, deadLetters, XtTracer.off(), new SenderClocks(clock, meters)),
        TestNetwork.ID,
        keys,
        XtTracer.off(),
        meters,
        clock,
        (_, failure) -> stopped.complete(failure));
  }

  ClientSettings settings(Sender sender) {
    return new ClientSettings(
        new KafkaProperties(), () -> List.of(network.bootstrapServers()), sender);
  }

  <T extends AutoCloseable> T closing(T resource) {
    open.add(resource);
    return resource;
  }

  public void close() throws Exception {
    for (var resource : open.reversed()) {
      resource.close();
    }
  }
}
