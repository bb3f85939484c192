package network.superblock.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.superblock.devnet.service.ServiceProcess;
import org.junit.jupiter.api.Test;

class ChartJvmTest {

  private static final Pattern DEFAULTS =
      Pattern.compile(
          "(?s)\ndefaults:.*?jvmOptions: ([^#\n]*) #.*?limits: \\{ memory: (\\d+)Mi \\}");

  private static final Pattern WITHOUT_C2 = Pattern.compile("\\$c1 := \"([^\"]*)\"");

  // These flags are rounded, depend on the machine or on chance, or have no effect.
  private static final Pattern IGNORED =
      Pattern.compile("Code(Heap|Cache)Size|RefinementThreads|SharedBase|IgnoreUnrecognized");

  @Test
  void givesAServiceOfTheDevnetTheFlagsOfAPod() throws IOException {
    var chart = DEFAULTS.matcher(Files.readString(Path.of("../../helm/superblock/values.yaml")));
    var template = Files.readString(Path.of("../../helm/superblock/templates/services.yaml"));
    var compiler = WITHOUT_C2.matcher(template);
    assertThat(chart.find() && compiler.find()).isTrue();
    var pod =
        flagsOf(
            List.of(
                "-XX:MaxRAM=" + chart.group(2) + "m",
                "-XX:MinHeapFreeRatio=70",
                "-XX:MaxHeapFreeRatio=80"),
            Map.of("JAVA_TOOL_OPTIONS", compiler.group(1) + chart.group(1)));

    assertThat(flagsOf(ServiceProcess.FLAGS, ChartJvm.ENVIRONMENT))
        .contains("UseG1GC = true")
        .containsExactlyInAnyOrderElementsOf(pod);
  }

  private static List<String> flagsOf(List<String> flags, Map<String, String> environment)
      throws IOException {
    var java = new ProcessBuilder(System.getProperty("java.home") + "/bin/java");
    java.command().addAll(flags);
    java.command().addAll(List.of("-XX:+PrintFlagsFinal", "-version"));
    java.environment().putAll(environment);
    try (var output = java.start().inputReader()) {
      return output
          .lines()
          .filter(line -> line.contains("=") && !IGNORED.matcher(line).find())
          .map(line -> line.replaceAll("^ *\\w+ +| *\\{.*", "").replaceAll(" +", " "))
          .toList();
    }
  }
}
