package network.superblock.sequencer;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import network.superblock.messages.envelope.KeyRing;
import network.superblock.service.kafka.TopicsAutoConfiguration;
import network.superblock.service.lifecycle.ServiceApplication;
import network.superblock.testkit.RunningService;
import network.superblock.testkit.TestNetwork;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** Runs sequencer-service in a JVM of its own, with the test network's keys instead of L1's. */
@Import({SequencerServiceApplication.class, TopicsAutoConfiguration.class})
class SequencerProcess {

  public static void main(String[] args) {
    ServiceApplication.run(SequencerProcess.class, SequencerServiceApplication.NAME, args);
  }

  @Bean
  KeyRing keyRing() {
    return TestNetwork.keyRing();
  }

  /** Starts the rollup's sequencer in real time. To close it is to kill it. */
  static RunningSequencer start(TestNetwork network, TestRollup rollup) {
    var port = Port.findFree();
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command =
        new ArrayList<>(
            List.of(
                java,
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                System.getProperty("java.class.path", ""),
                SequencerProcess.class.getName()));
    RunningSequencer.prepare(network, rollup)
        .set("server.port", port.number())
        .settings()
        .forEach((name, value) -> command.add("--" + name + "=" + value));
    try {
      // Maven talks to this JVM through its standard streams, so no other process may share them.
      var output = Path.of("target", "sequencer-" + rollup.chain() + ".log").toFile();
      var process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(output))
              .start();
      var _ = process.onExit().thenRun(ProcessWatchdog.on(process.toHandle(), "KILL")::close);
      var sequencer =
          network.closing(
              new RunningSequencer(
                  new RunningService(port.http()),
                  () -> process.destroyForcibly().onExit().join()));
      await()
          .atMost(Duration.ofMinutes(2))
          .failFast("the process has ended", () -> !process.isAlive())
          .until(() -> !port.isFree());
      return sequencer;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
