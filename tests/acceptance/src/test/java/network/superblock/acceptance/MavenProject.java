package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.Handbook.ROOT;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A user's Maven project outside the checkout. It has a local repository of its own, which holds
 * the modules of this build. Maven only reads the usual one, and downloads what that lacks.
 */
final class MavenProject {

  private static final Pattern MODULE_JAR =
      Pattern.compile("(?<module>.+)/target/(?<artifact>[^/]+)-(?<version>[\\d.]+)\\.jar");

  private final Path folder;

  MavenProject(Path folder) throws IOException {
    this.folder = folder;
    var repository = folder.resolve("repository");
    installModules(repository.resolve("network/superblock"));
    var options = new ArrayList<String>();
    options.add("-Dmaven.repo.local=" + repository);
    options.add("-Dmaven.repo.local.tail=" + requireNonNull(System.getProperty("localRepository")));
    var settings = Path.of(System.getProperty("superblock.test.maven-settings", ""));
    if (Files.isRegularFile(settings)) {
      options.add("--settings=" + settings);
    }
    write(".mvn/maven.config", String.join("\n", options));
  }

  /** Does what {@code mvn install} does, which would rebuild the jars that this JVM runs. */
  private static void installModules(Path group) throws IOException {
    for (var entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      var jar = MODULE_JAR.matcher(entry);
      if (jar.matches()) {
        var version = jar.group("version");
        var artifact = jar.group("artifact");
        install(Path.of(entry), group, artifact, version, "jar");
        install(Path.of(jar.group("module"), "pom.xml"), group, artifact, version, "pom");
        install(ROOT.resolve("pom.xml"), group, "superblock", version, "pom");
      }
    }
  }

  private static void install(Path file, Path group, String artifact, String version, String type)
      throws IOException {
    var home = Files.createDirectories(group.resolve(artifact, version));
    Files.write(
        home.resolve("%s-%s.%s".formatted(artifact, version, type)), Files.readAllBytes(file));
  }

  void write(String name, String text) throws IOException {
    var file = folder.resolve(name);
    Files.createDirectories(requireNonNull(file.getParent()));
    Files.writeString(file, text);
  }

  /** Runs shell commands with this JVM's JDK, and returns their output. They must succeed. */
  String run(String commands, Map<String, ?> variables) throws IOException, InterruptedException {
    var shell = new ProcessBuilder("bash", "-ec", commands).directory(folder.toFile());
    var environment = shell.environment();
    var jdk = System.getProperty("java.home");
    environment.put("JAVA_HOME", jdk);
    environment.put("PATH", Path.of(jdk, "bin") + File.pathSeparator + System.getenv("PATH"));
    variables.forEach((name, value) -> environment.put(name, String.valueOf(value)));
    return SdkScripts.run(shell, folder.resolve("script.log"));
  }

  /** Lists the jars that {@code dependency:copy-dependencies} has copied. */
  List<String> libraries() throws IOException {
    try (var jars = Files.list(folder.resolve("target/dependency"))) {
      return jars.map(jar -> jar.getFileName().toString()).toList();
    }
  }
}
