package network.superblock.bench.scale;

import java.nio.file.Path;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;

/** Runs a broker in a JVM of its own, so that its processor time can be told from the script's. */
public final class KafkaHost {

  private KafkaHost() {}

  /** Runs in the given directory until the standard input ends. */
  public static void main(String[] args) {
    var data = Path.of(args[0]);
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    var broker = EmbeddedKafka.start(KafkaOptions.keptIn(data.resolve("kafka")));
    ForkedJvm.reportReady(broker.bootstrapServers());
    ForkedJvm.awaitKill();
  }
}
