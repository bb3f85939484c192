package network.superblock.devnet.service;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.StartFailedException;

/** Unpacks executable jars, because a JVM reads plain jars much faster than nested ones. */
final class UnpackedJar {
  private UnpackedJar() {}

  /** Returns a service's unpacked jar, extracting it on the first use of each build. */
  static Path of(Program program, Path checkout) throws IOException {
    var jar = find(program, checkout);
    var directory =
        jar.resolveSibling("unpacked-%08x-%x".formatted(checksum(jar), Files.size(jar)));
    if (!Files.isDirectory(directory)) {
      unpack(jar, directory);
    }
    return directory.resolve(jar.getFileName());
  }

  private static void unpack(Path jar, Path directory) throws IOException {
    var draft = Files.createTempDirectory(jar.getParent(), "unpacking");
    var tool = new ProcessBuilder(ServiceProcess.JAVA, "-Djarmode=tools", "-jar", jar.toString());
    tool.command().addAll(List.of("extract", "--destination", draft.toString()));
    try {
      var process = tool.redirectErrorStream(true).start();
      var output = process.inputReader().readAllAsString();
      if (process.onExit().join().exitValue() != 0) {
        throw new IOException(output);
      }
      Files.move(draft, directory, ATOMIC_MOVE);
    } catch (IOException e) {
      DataDirectory.delete(draft);
      // Ignore the failure if another JVM has unpacked the jar first.
      if (!Files.isDirectory(directory)) {
        throw e;
      }
    }
  }

  private static long checksum(Path jar) throws IOException {
    try (var in = new CheckedInputStream(Files.newInputStream(jar), new CRC32C())) {
      in.transferTo(OutputStream.nullOutputStream());
      return in.getChecksum().getValue();
    }
  }

  /** Finds the service's executable jar, searching upwards from {@code checkout}. */
  private static Path find(Program program, Path checkout) throws IOException {
    for (var above = checkout.toAbsolutePath(); above != null; above = above.getParent()) {
      var target = above.resolve(program.programName(), "target");
      var notes = target.resolve("maven-archiver", "pom.properties");
      if (!Files.exists(notes)) {
        continue;
      }
      // Take the jar of the version that Maven built last, since target/ may also hold older ones.
      var built = new Properties();
      try (var in = Files.newInputStream(notes)) {
        built.load(in);
      }
      var jar = target.resolve(program.programName() + "-" + built.get("version") + "-exec.jar");
      if (Files.exists(jar)) {
        return jar;
      }
    }
    throw new StartFailedException(
        program.programName() + " has no executable jar: run ./mvnw package -Dquick");
  }
}
