package network.superblock.acceptance.crash;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.Port;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;

/** Runs the devnet's broker in a process of its own, so that a test can kill or pause it. */
final class KafkaProcess {

  private KafkaProcess() {}

  /** Returns when the broker serves clients. */
  static ForkedJvm start(Path data, String servers) {
    try {
      var jvm =
          ForkedJvm.start(
              KafkaProcess.class, data.toString(), servers.substring(servers.indexOf(':') + 1));
      jvm.awaitReady();
      return jvm;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void main(String[] arguments) {
    var port = Port.fixed(Integer.parseInt(arguments[1]));
    var kafka = EmbeddedKafka.start(KafkaOptions.keptIn(Path.of(arguments[0])).on(port));
    ForkedJvm.reportReady(kafka.bootstrapServers());
    // Nobody reads the pipe from here on, and a full pipe would block the broker.
    System.out.close();
    ForkedJvm.awaitKill();
  }
}
