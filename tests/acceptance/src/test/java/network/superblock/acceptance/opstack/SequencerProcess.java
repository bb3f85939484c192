package network.superblock.acceptance.opstack;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static network.superblock.acceptance.TestDevnet.LIMIT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.superblock.acceptance.Await;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.service.ServiceProcess;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.ethereum.ChainId;

/** Moves one sequencer out of the network's JVM, so that a test can kill it at a failpoint. */
final class SequencerProcess implements AutoCloseable {
  private final ServiceSpec service;
  private final ServiceProcess process;
  private final Path failpoints;

  SequencerProcess(Devnet devnet, ChainId chain, Path data) {
    this.service = devnet.plan().service("sequencer-" + chain);
    this.failpoints = data.resolve("failpoints").resolve(service.label());
    devnet.stop(service.label());
    this.process =
        new ServiceProcess(service, data, true, System.out::println, System.out::println);
  }

  /** Makes the process {@code halt} or {@code pause} at a point. After a halt it starts again. */
  void arm(String point, String action) throws IOException {
    Files.deleteIfExists(reached(point));
    var draft = Files.writeString(failpoints.resolve(point + ".new"), action);
    Files.move(draft, failpoints.resolve(point), ATOMIC_MOVE);
  }

  void awaitReached(String point) {
    Await.within(LIMIT).alias("it comes to " + point).until(() -> Files.exists(reached(point)));
  }

  /** Ends a pause. */
  void release(String point) throws IOException {
    Files.delete(reached(point));
  }

  void awaitInStep() {
    try (var rest = new RestClient(service.http())) {
      Await.within(LIMIT)
          .ignoreException(UncheckedIOException.class)
          .until(
              () -> rest.get("/api/v1/sequencer"),
              it -> it.status() == 200 && !it.body().hasNonNull("outOfStep"));
    }
  }

  private Path reached(String point) {
    return failpoints.resolve(point + ".reached");
  }

  @Override
  public void close() {
    process.close();
  }
}
