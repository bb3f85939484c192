package network.superblock.deploy.chart;

import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.deploy.YamlFile;
import org.junit.jupiter.api.Named;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/** The chart in this repository, rendered by Helm's own code, which runs in this JVM. */
final class Chart {

  static final Path DIRECTORY = Path.of("../helm/superblock").toAbsolutePath().normalize();
  static final Path DEFAULTS = DIRECTORY.resolve("values.yaml");
  static final Path SEQUENCER = DIRECTORY.resolve("examples/sequencer.yaml");
  static final Path OP_STACK = DIRECTORY.resolve("examples/op-stack.yaml");
  static final Path PRODUCTION = DIRECTORY.resolve("examples/production.yaml");
  static final Path FEATURES = DIRECTORY.resolve("examples/cluster-features.yaml");

  /** The copy of the chart has this annotation instead of {@code helm.sh/hook}. */
  static final String HOOK = "hook";

  static final String RELEASE = "one";
  static final String NAMESPACE = "network";

  /** Helm would take one for granted that is older than the chart allows. */
  static final String KUBERNETES = "1.31.0";

  /** The manifests of one set of values. */
  record Rendered(List<JsonNode> manifests) {

    List<JsonNode> of(String... kinds) {
      return manifests.stream()
          .filter(each -> List.of(kinds).contains(each.path("kind").asString("")))
          .toList();
    }

    /** Returns the workloads that run our own services, without geth's. */
    List<JsonNode> services() {
      return of("Deployment", "StatefulSet").stream()
          .filter(each -> !name(each).matches(".*-(geth|verifier)-[0-9]+"))
          .toList();
    }

    JsonNode pod(String service) {
      return of("Deployment", "StatefulSet").stream()
          .filter(each -> name(each).endsWith("-" + service))
          .findFirst()
          .orElseThrow()
          .at("/spec/template");
    }

    /** Returns the value of a {@code secretKeyRef} that names one of the chart's own Secrets. */
    String secret(JsonNode reference) {
      var data = named("Secret", reference.path("name").asString()).path("data");
      var encoded = data.path(reference.path("key").asString()).asString();
      return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    JsonNode named(String kind, String name) {
      return of(kind).stream()
          .filter(each -> Chart.name(each).equals(name))
          .findFirst()
          .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
    }
  }

  private static final Path COPY = testableCopy();
  private static final Rendered EVERYTHING =
      render(
          RELEASE,
          List.of(PRODUCTION, FEATURES),
          "keys.values.admin\\.jaas=login",
          "checks.secrets=false");
  private static final List<Named<Rendered>> ALL =
      List.of(
          Named.of("defaults", render(DEFAULTS)),
          Named.of("one sequencer", render(SEQUENCER)),
          Named.of("op-conductor", render(OP_STACK)),
          Named.of("everything", EVERYTHING),
          Named.of("150 rollups", render(SEQUENCER, rollups(150))));

  private Chart() {}

  static Rendered production() {
    return EVERYTHING;
  }

  static List<Named<Rendered>> all() {
    return ALL;
  }

  /** Renders with single values on top of a file. */
  static Rendered render(Path values, String... more) {
    return render(RELEASE, List.of(values), more);
  }

  static Rendered render(String release, List<Path> files, String... more) {
    var command =
        new Helm(COPY)
            .template()
            .withName(release)
            .withNamespace(NAMESPACE)
            .withKubeVersion(KUBERNETES);
    files.forEach(command::withValuesFile);
    for (var value : more) {
      command.set(value.split("=", 2)[0], value.split("=", 2)[1]);
    }
    return new Rendered(YamlFile.parse(command.call()));
  }

  static void copyTo(Path target) throws IOException {
    FileSystemUtils.copyRecursively(DIRECTORY, target);
  }

  /**
   * This binding of Helm does not print hooks, so the copy has them as plain manifests. It would
   * also send a lookup to the developer's cluster, so the value {@code global} is the response.
   */
  private static Path testableCopy() {
    try {
      var copy = Files.createTempDirectory(Path.of("target"), "chart");
      copyTo(copy);
      for (var name : List.of("test.yaml", "_helpers.tpl")) {
        var file = copy.resolve("templates").resolve(name);
        Files.writeString(file, Files.readString(file).replace("helm.sh/hook:", HOOK + ":"));
      }
      var keys = copy.resolve("templates/_keys.tpl");
      var lookup = "lookup \"v1\" \"Secret\" .Release.Namespace \"\"";
      Files.writeString(
          keys, Files.readString(keys).replace(lookup, "default dict .Values.global"));
      return copy;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String name(JsonNode manifest) {
    return manifest.at("/metadata/name").asString("");
  }

  private static String[] rollups(int count) {
    return IntStream.range(1000, 1000 + count)
        .mapToObj(i -> "rollups.%d.mailbox=0x%040x".formatted(i, i))
        .toArray(String[]::new);
  }
}
