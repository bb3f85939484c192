package network.superblock.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.superblock.devnet.service.Program;
import network.superblock.devnet.service.ServiceProcess;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ChartJvmTest {

  private static final Pattern DEFAULTS =
      Pattern.compile(
          "(?s)\ndefaults:.*?jvmOptions: ([^#\n]*) #.*?limits: \\{ memory: (\\d+)Mi \\}");

  private static final Pattern WITHOUT_C2 = Pattern.compile("\\$c1 := \"([^\"]*)\"");

  // These flags are rounded, depend on the machine or on chance, or have no effect.
  private static final Pattern IGNORED =
      Pattern.compile("Code(Heap|Cache)Size|RefinementThreads|SharedBase|IgnoreUnrecognized");

  @ParameterizedTest
  @EnumSource(Program.class)
  void givesEachServiceOfTheDevnetTheFlagsOfItsPod(Program program, @TempDir Path home)
      throws IOException {
    var values = Files.readString(Path.of("../../helm/superblock/values.yaml"));
    var chart = DEFAULTS.matcher(values);
    var template = Files.readString(Path.of("../../helm/superblock/templates/services.yaml"));
    var compiler = WITHOUT_C2.matcher(template);
    assertThat(chart.find() && compiler.find()).isTrue();
    var name = program.programName().replace("sequencer-service", "sequencer");
    var hasC2 =
        !Pattern.compile("\n  " + name + ": .*optimizingCompiler: false").matcher(values).find();
    var pod =
        flagsOf(
            Path.of(System.getProperty("java.home")),
            List.of(
                "-XX:MaxRAM=" + chart.group(2) + "m",
                "-XX:MinHeapFreeRatio=70",
                "-XX:MaxHeapFreeRatio=80"),
            Map.of("JAVA_TOOL_OPTIONS", (hasC2 ? "" : compiler.group(1)) + chart.group(1)));

    var jar = "-Djar=/%s.jar".formatted(program.programName());
    var flags = Stream.concat(ServiceProcess.FLAGS.stream(), Stream.of(jar)).toList();
    assertThat(flagsOf(ChartJvm.createHome(home), flags, ChartJvm.ENVIRONMENT))
        .contains("UseG1GC = true")
        .containsExactlyInAnyOrderElementsOf(pod);
  }

  private static List<String> flagsOf(
      Path home, List<String> flags, Map<String, String> environment) throws IOException {
    var java = new ProcessBuilder(home + "/bin/java");
    java.command().add("-XX:+PrintFlagsFinal");
    java.command().addAll(flags);
    java.command().add("-version");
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
