package network.superblock.model;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The model checker in a process of its own: it keeps its state in static fields, so one JVM cannot
 * check twice.
 */
final class Tlc {

  /** Stands for a violated temporal property, because TLC does not name it. */
  static final String TEMPORAL = "a temporal property";

  private static final Path MODEL = Path.of("src/main/resources/tla").toAbsolutePath();
  private static final String SOUND = "Fault = \"none\"";
  private static final Pattern VIOLATED =
      Pattern.compile("(?:Invariant|Action property) (\\w+) is violated");
  private static final Pattern STATES = Pattern.compile("(\\d+) distinct states found");

  private final Path directory;
  private final String module;

  /**
   * Checks one TLA+ module.
   *
   * @param directory for TLC's files, which may be thrown away afterwards
   */
  Tlc(Path directory, String module) {
    this.directory = directory;
    this.module = module;
  }

  /** What TLC printed. */
  record Result(String output) {

    boolean isComplete() {
      return output.contains("Model checking completed. No error has been found.");
    }

    /** The property that does not hold. */
    Optional<String> violated() {
      var match = VIOLATED.matcher(output);
      return match.find()
          ? Optional.of(match.group(1))
          : Optional.of(TEMPORAL).filter(_ -> output.contains("Temporal properties were violated"));
    }

    long distinctStates() {
      return STATES
          .matcher(output.replace(",", ""))
          .results()
          .mapToLong(match -> Long.parseLong(match.group(1)))
          .max()
          .orElse(0);
    }

    /** How often a row of the table was taken to a new state. */
    long taken(String action) {
      return Pattern.compile("<" + action + " line [^>]*>: (\\d+):(\\d+)")
          .matcher(output)
          .results()
          .mapToLong(match -> Long.parseLong(match.group(2)))
          .sum();
    }
  }

  /** Checks a configuration as it is. */
  Result check(String configuration) {
    var text = text(MODEL.resolve(configuration + ".cfg"));
    return run(text, List.of(), List.of("-workers", "1", "-coverage", "60"));
  }

  /** The shortest history that a planted fault breaks, within a configuration's other bounds. */
  Result check(String configuration, String fault, String... bounds) {
    // It ends long before the JVM's second compiler would pay off.
    return run(
        changed(configuration, fault, bounds),
        List.of("-XX:TieredStopAtLevel=1"),
        List.of("-workers", "1"));
  }

  private static String changed(String configuration, String fault, String... bounds) {
    var text = text(MODEL.resolve(configuration + ".cfg"));
    if (!text.contains(SOUND)) {
      throw new IllegalStateException("no fault to plant");
    }
    text = text.replace(SOUND, "Fault = \"" + fault + "\"");
    for (var bound : bounds) {
      var name = bound.substring(0, bound.indexOf(' '));
      text = text.replaceFirst("(?m)" + name + " = .*$", bound);
    }
    return text;
  }

  /** Checks one property alone, which may be temporal, with a planted fault or with "none". */
  Result checkOnly(String property, String configuration, String fault, String... bounds) {
    var all = changed(configuration, fault, bounds);
    var text = all.substring(0, all.indexOf("INVARIANT")) + property + "\n";
    return run(text, List.of(), List.of("-workers", "1"));
  }

  private Result run(String configuration, List<String> ofJvm, List<String> ofTlc) {
    try {
      var file = Files.writeString(directory.resolve("model.cfg"), configuration);
      var output = directory.resolve("output.txt");
      var process =
          new ProcessBuilder(command(file, ofJvm, ofTlc))
              .directory(MODEL.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      try {
        var code = process.waitFor();
        var result = new Result(Files.readString(output));
        if (code != 0 && result.violated().isEmpty()) {
          throw new IllegalStateException("TLC ended with " + code + ":\n" + result.output());
        }
        return result;
      } finally {
        // A test that takes too long is interrupted, and must not leave it behind.
        process.destroyForcibly();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  private List<String> command(Path configuration, List<String> ofJvm, List<String> ofTlc) {
    var jar = System.getProperty("java.class.path");
    var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    var command = new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-Xmx800m"));
    command.addAll(ofJvm);
    command.addAll(List.of("-cp", jar, "tlc2.TLC", "-nowarning"));
    command.addAll(ofTlc);
    command.addAll(List.of("-metadir", directory.resolve("states").toString()));
    command.addAll(List.of("-config", configuration.toString(), module + ".tla"));
    return command;
  }

  private static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
