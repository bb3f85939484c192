package network.superblock.cli.rollup;

import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.Callable;
import network.superblock.cli.command.ApiKeyOption;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import network.superblock.cli.command.ServiceClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Command(
    name = "mode",
    description =
        "Shows or switches the mode of an OP Stack rollup's sequencer, and prints what it has seen.")
final class ModeCommand implements Callable<Integer> {

  private static final String PATH = "/api/v1/sequencer/mode";
  private static final Duration POLL = Duration.ofMillis(250);

  enum Mode {
    OFF,
    OBSERVE,
    ON
  }

  @Parameters(
      arity = "0..1",
      paramLabel = "<mode>",
      description = "off only forwards, observe also tries each block, on takes part in xTs")
  private @Nullable Mode mode;

  @Option(
      names = "--sequencer",
      paramLabel = "<url>",
      defaultValue = "http://127.0.0.1:8085",
      description = "the sequencer's own HTTP address (${DEFAULT-VALUE})")
  private URI url = URI.create("");

  @Option(names = "--force", description = "leave on at once, which may break committed xTs")
  private boolean isForced;

  @Option(
      names = "--wait",
      paramLabel = "<seconds>",
      defaultValue = "60",
      description = "how long to wait for the switch (${DEFAULT-VALUE})")
  private int seconds;

  @Mixin private ApiKeyOption key = new ApiKeyOption();
  @Mixin private Output output = new Output();

  @Override
  public Integer call() throws InterruptedException {
    var sequencer = new ServiceClient("sequencer-service", url, key.read(), "--sequencer");
    var report = mode == null ? sequencer.get(PATH) : switched(sequencer, mode);
    if (output.isJson()) {
      output.println(report);
    } else {
      print(report);
    }
    return 0;
  }

  private JsonNode switched(ServiceClient sequencer, Mode wanted) throws InterruptedException {
    var label = wanted.name().toLowerCase(Locale.ROOT);
    var request = JsonMapper.shared().createObjectNode().put("mode", label).put("force", isForced);
    var report = sequencer.post(PATH, request);
    if (report.has("switchingTo")) {
      output.note("waiting until the rollup owes no xT");
    }
    var polls = Duration.ofSeconds(seconds).dividedBy(POLL);
    for (; report.has("switchingTo") && polls > 0; polls--) {
      Thread.sleep(POLL);
      report = sequencer.get(PATH);
    }
    if (report.has("switchingTo")) {
      throw new RefusedException(
          "the sequencer may still owe an xT. It takes no new ones, and switches as soon as it"
              + " owes none. Add --force to switch now, which may break that xT");
    }
    if (!report.path("mode").asString("").equals(label)) {
      throw new RefusedException(
          "the sequencer has restarted, or somebody has asked for another mode. Ask again");
    }
    return report;
  }

  private void print(JsonNode report) {
    output.println(
        "The mode is %s, since %s.".formatted(text(report, "mode"), text(report, "since")));
    if (report.has("switchingTo")) {
      output.println(
          "It switches to %s when the rollup owes no xT.".formatted(text(report, "switchingTo")));
    }
    output.println("");
    output.println(row("Time added to op-node's calls", "count", "p50 ms", "p99 ms", "max ms"));
    report.path("addedTime").forEach(this::printTimes);
    var observed = report.path("observed");
    if (observed.isMissingNode()) {
      return;
    }
    output.println("Time of the trials, for which op-node does not wait");
    printTimes(observed.path("trialTime"));
    output.println("");
    output.println(
        "%s blocks would have been the same, %s would have differed, %s had no trial."
            .formatted(
                text(observed, "same"), text(observed, "different"), text(observed, "skipped")));
    for (var block : observed.path("differences")) {
      output.println(
          "  %s %s: %s"
              .formatted(
                  text(block, "timestamp"), text(block, "blockHash"), text(block, "detail")));
    }
  }

  private void printTimes(JsonNode times) {
    output.println(
        row(
            "  " + text(times, "of"),
            text(times, "count"),
            text(times, "p50Ms"),
            text(times, "p99Ms"),
            text(times, "maxMs")));
  }

  private static String row(String name, String count, String p50, String p99, String max) {
    return "%-30s %9s %9s %9s %9s".formatted(name, count, p50, p99, max);
  }

  private static String text(JsonNode object, String field) {
    return object.path(field).asString("");
  }
}
