package network.superblock.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;
import org.springframework.util.FileSystemUtils;

/** An embedded broker that keeps its port and its records when it is stopped and started. */
final class RestartableBroker implements AutoCloseable {

  private final Path directory;
  private EmbeddedKafka broker;

  RestartableBroker() {
    try {
      this.directory = Files.createTempDirectory("test-broker-");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    this.broker = EmbeddedKafka.start(KafkaOptions.keptIn(directory));
  }

  String bootstrapServers() {
    return broker.bootstrapServers();
  }

  void stop() {
    broker.close();
  }

  void start() {
    broker = EmbeddedKafka.start(KafkaOptions.keptIn(directory).on(broker.port()));
  }

  @Override
  public void close() throws IOException {
    stop();
    FileSystemUtils.deleteRecursively(directory);
  }
}
