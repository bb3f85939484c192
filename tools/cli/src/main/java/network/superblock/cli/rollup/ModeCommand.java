package network.superblock.cli.rollup;

import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import network.superblock.api.sequencer.Mode;
import network.superblock.api.sequencer.ModeReport;
import network.superblock.api.sequencer.ModeRequest;
import network.superblock.cli.command.ApiKeyOption;
import network.superblock.cli.command.NamedService;
import network.superblock.cli.command.Output;
import network.superblock.cli.command.RefusedException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "mode",
    description =
        "Shows or switches the mode of an OP Stack rollup's sequencer, and prints its statistics.")
final class ModeCommand implements Callable<Integer> {

  private static final Duration POLL = Duration.ofMillis(250);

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

  @Option(
      names = "--force",
      description =
          "switch right now, also while op-node waits for a block; this may break committed xTs")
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
    var sequencer = new NamedService("sequencer-service", url, key.read(), "--sequencer");
    var report =
        mode == null
            ? sequencer.call(client -> client.sequencer().mode())
            : switched(sequencer, mode);
    if (output.isJson()) {
      output.print(report);
    } else {
      print(report);
    }
    return 0;
  }

  private ModeReport switched(NamedService sequencer, Mode wanted) throws InterruptedException {
    if (isForced && wanted != Mode.ON) {
      output.note(
          "--force does not wait for what the rollup owes. A committed xT that is in none of its"
              + " blocks may end as BROKEN: its partner may then have minted what nobody burned,"
              + " and their pair is suspended. Tell the network's operator");
    }
    var request = new ModeRequest(wanted.label(), isForced);
    var report = sequencer.callWithLongTimeout(client -> client.sequencer().switchMode(request));
    if (report.switchingTo().isPresent()) {
      output.note("waiting until the rollup owes no xT");
    }
    var polls = Duration.ofSeconds(seconds).dividedBy(POLL);
    for (; report.switchingTo().isPresent() && polls > 0; polls--) {
      Thread.sleep(POLL);
      report = sequencer.call(client -> client.sequencer().mode());
    }
    if (report.switchingTo().isPresent()) {
      throw new RefusedException(
          "the sequencer may still owe an xT. It takes no new ones, and switches as soon as it"
              + " owes none. Add --force to switch now, which may break that xT");
    }
    if (report.mode() != wanted) {
      throw new RefusedException(
          "the sequencer has restarted, or somebody has requested another mode. Try again");
    }
    return report;
  }

  private void print(ModeReport report) {
    output.println("The mode is %s, since %s.".formatted(report.mode().label(), report.since()));
    if (report.switchingTo().isPresent()) {
      output.println(
          "It switches to %s when the rollup owes no xT."
              .formatted(report.switchingTo().get().label()));
    }
    output.println("");
    output.println(row("Time added to op-node's calls", "count", "p50 ms", "p99 ms", "max ms"));
    report.addedTime().forEach(this::printTimes);
    report.observed().ifPresent(this::printTrials);
  }

  private void printTrials(ModeReport.Observed observed) {
    output.println("Time of the trials, for which op-node does not wait");
    printTimes(observed.trialTime());
    output.println("");
    output.println(
        "%s blocks would have been the same, %s would have differed, %s had no trial."
            .formatted(observed.same(), observed.different(), observed.skipped()));
    for (var block : observed.differences()) {
      output.println("  %s %s: %s".formatted(block.timestamp(), block.blockHash(), block.detail()));
    }
  }

  private void printTimes(ModeReport.Times times) {
    output.println(
        row("  " + times.of(), times.count(), times.p50Ms(), times.p99Ms(), times.maxMs()));
  }

  private static String row(String name, Object count, Object p50, Object p99, Object max) {
    return "%-30s %9s %9s %9s %9s".formatted(name, count, p50, p99, max);
  }
}
