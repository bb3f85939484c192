package network.superblock.acceptance.opstack;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static network.superblock.acceptance.TestDevnet.LIMIT;
import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.superblock.acceptance.Await;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.client.SequencerApi;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.service.ServiceProcess;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.ethereum.ChainId;

/** Moves one sequencer out of the network's JVM, so that a test can kill it at a failpoint. */
final class SequencerProcess implements AutoCloseable {
  private final SequencerApi api;
  private final Path data;
  private final ServiceSpec service;
  private ServiceProcess process;

  SequencerProcess(Devnet devnet, ChainId chain, Path data) {
    this.service = devnet.plan().service("sequencer-" + chain);
    this.api = clientAt(service.http()).sequencer();
    this.data = data;
    devnet.stop(service.label());
    this.process = launch();
  }

  private ServiceProcess launch() {
    return new ServiceProcess(
        service, data, true, Map.of(), System.out::println, System.out::println);
  }

  /** Makes the thread that comes to a point wait there until {@link #release}. */
  void pauseAt(String point) {
    try {
      var draft = Files.writeString(failpoint(point + ".new"), "pause");
      Files.move(draft, failpoint(point), ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitReached(String point) {
    Await.within(LIMIT)
        .pollInterval(Duration.ofMillis(10))
        .alias("it comes to " + point)
        .until(() -> Files.exists(failpoint(point + ".reached")));
  }

  void release(String point) {
    assertThat(failpoint(point + ".reached").toFile().delete()).isTrue();
  }

  /** Sends a signal such as {@code STOP}. */
  void signal(String name) {
    try {
      var pid = Files.readString(data.resolve("processes").resolve(service.label() + ".pid"));
      var kill = new ProcessBuilder("kill", "-" + name, pid).start();
      assertThat(kill.onExit().join().exitValue()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Stops the process as an operator does, if it still runs, and starts a new one. */
  void restart() {
    process.close();
    process = launch();
  }

  SequencerReport status() {
    return api.report();
  }

  void awaitInSync() {
    Await.within(LIMIT)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(status().outOfSync()).isEmpty());
  }

  private Path failpoint(String file) {
    return data.resolve("failpoints").resolve(service.label()).resolve(file);
  }

  @Override
  public void close() {
    process.close();
  }
}
