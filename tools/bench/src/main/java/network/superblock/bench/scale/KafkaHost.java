package network.superblock.bench.scale;

import java.nio.file.Path;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;

/** Runs a Kafka broker in its own JVM, so that its CPU time can be measured separately. */
public final class KafkaHost {

  private KafkaHost() {}

  /** Runs the broker in the given directory until standard input is closed. */
  public static void main(String[] args) {
    var data = Path.of(args[0]);
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    var broker = EmbeddedKafka.start(KafkaOptions.keptIn(data.resolve("kafka")));
    ForkedJvm.reportReady(broker.bootstrapServers());
    ForkedJvm.awaitKill();
  }
}
