package network.superblock.devnet.service;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import network.superblock.embedded.DataDirectory;

/**
 * What a JVM keeps of the start of a program: its classes, read and linked (JEP 483, JEP 514). The
 * next start takes a third of the processor's time.
 */
record StartUpCache(UnpackedJar program) {

  boolean isThere() {
    return Files.exists(file());
  }

  /** Flags that use it. A JVM that cannot use it, because it is another one, does without. */
  List<String> flags() {
    return isThere() ? List.of("-XX:AOTCache=" + file()) : List.of();
  }

  /**
   * Runs a service of the program until it is ready and keeps what was loaded. That its parts stand
   * would not do: many classes are needed only when it talks to Kafka, Postgres and nodes. A
   * gateway, which misses its peers here, gets some seconds.
   *
   * @param environment gets the settings
   */
  void create(Service service, ProcessBuilder environment) throws IOException {
    var draft = Files.createTempDirectory(program.directory().getParent(), "starting");
    var cache = draft.resolve("start-up.aot");
    var command = new ArrayList<String>();
    command.add(Jvm.program());
    command.addAll(Jvm.FLAGS);
    command.add("-XX:AOTCacheOutput=" + cache);
    command.addAll(List.of("-jar", program.jar().toString()));
    var log = draft.resolve("starting.log");
    try (var readiness = new Readiness()) {
      Jvm.runUntil(() -> readiness.isReady(service), environment.command(command), log);
    }
    if (!Files.exists(cache))
      throw new IOException(
          "%s wrote no start-up cache: %s".formatted(service, Files.readString(log)));
    Files.move(cache, file(), ATOMIC_MOVE);
    DataDirectory.delete(draft);
  }

  private Path file() {
    return program.startUpCache();
  }
}
