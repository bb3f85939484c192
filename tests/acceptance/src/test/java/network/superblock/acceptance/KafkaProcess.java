package network.superblock.acceptance;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.devnet.Devnet;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.ForkedJvm;
import network.superblock.embedded.Port;
import network.superblock.embedded.ServerCommand;
import network.superblock.embedded.SupervisedProcess;
import network.superblock.embedded.kafka.EmbeddedKafka;
import network.superblock.embedded.kafka.KafkaOptions;

/** Runs the devnet's broker in a process of its own, so that a test can kill or pause it. */
public final class KafkaProcess {
  private KafkaProcess() {}

  /**
   * Moves Kafka out of this JVM while {@code test} runs. The devnet keeps its files in {@code
   * data}.
   */
  public static void during(Devnet devnet, Path data, Consumer<SupervisedProcess> test) {
    var port = Port.fixed(URI.create("tcp://" + devnet.endpoints().kafka()).getPort());
    var folder = SupervisedProcess.lock(DataDirectory.kept(data.resolve("kafka-process")), "kafka");
    ServerCommand command =
        () -> command(folder.resolve("class-path"), data.resolve("kafka"), port);
    devnet
        .infrastructure()
        .withoutKafka(() -> {
          try (var kafka =
              new SupervisedProcess("kafka", command, folder, port, () -> listens(port))) {
            kafka.start();
            test.accept(kafka);
          }
        });
  }

  private static List<String> command(Path classPath, Path data, Port port) throws IOException {
    // Java cannot read a very long command line, so the process would look like a zombie.
    Files.writeString(classPath, "-cp '%s'".formatted(System.getProperty("java.class.path")));
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "-XX:MetaspaceSize=256m",
        "@" + classPath,
        KafkaProcess.class.getName(),
        data.toString(),
        Integer.toString(port.number()));
  }

  private static boolean listens(Port port) {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), port.number())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  public static void main(String[] arguments) {
    var port = Port.fixed(Integer.parseInt(arguments[1]));
    var kafka = EmbeddedKafka.start(KafkaOptions.keptIn(Path.of(arguments[0])).on(port));
    Runtime.getRuntime().addShutdownHook(new Thread(kafka::close));
    ForkedJvm.awaitKill();
  }
}
