package network.superblock.devnet.cli;

import java.io.PrintWriter;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.DevnetOptions.Listening;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.narration.Narrator;
import network.superblock.devnet.network.DataLock;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.Port;
import network.superblock.embedded.StartFailedException;
import network.superblock.runtime.clock.WallClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** Runs a devnet until Ctrl-C, and tells what happens in it. */
@Command(
    name = "devnet",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Runs the whole network on this machine until Ctrl-C.")
final class DevnetCommand implements Callable<Integer> {

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--listen",
      paramLabel = "<host:port>",
      converter = ListenAddress.class,
      description = "the network's address; use host 0.0.0.0 in a container (127.0.0.1:8080)")
  private Listening listen = Listening.FIXED;

  @Option(
      names = "--free-ports",
      description = "give the inner parts free ports, so that two devnets can run side by side")
  private boolean freePorts;

  @Option(
      names = "--slot",
      paramLabel = "<seconds>",
      converter = WholeSeconds.class,
      description = "the length of a slot (12s)")
  private @Nullable Duration slot;

  @Option(
      names = "--chains",
      paramLabel = "<number>",
      converter = ChainCount.class,
      description = "the number of rollups, 2 to 8 (2)")
  private @Nullable Integer chains;

  @Option(
      names = "--client",
      paramLabel = "<client>",
      description = "the rollups' execution client: anvil or geth (anvil)")
  private @Nullable RollupClient client;

  @Option(
      names = "--block-time",
      paramLabel = "<seconds>",
      converter = WholeSeconds.class,
      description = "how often each rollup makes a block (1s)")
  private @Nullable Duration blockTime;

  @Option(
      names = "--data",
      paramLabel = "<directory>",
      defaultValue = ".devnet",
      description =
          "the folder for data and logs; the next start continues from it (${DEFAULT-VALUE})")
  private Path data = Path.of(".devnet");

  @Option(names = "--clean", description = "delete the saved network and start a new one")
  private boolean clean;

  @Option(names = "--processes", description = "run each service as a separate process")
  private boolean processes;

  @Option(
      names = "--traces",
      paramLabel = "<collector>",
      description = "send traces to this collector, such as http://127.0.0.1:4318/v1/traces")
  private @Nullable URI traces;

  @Option(
      names = "--submit",
      paramLabel = "<demo>",
      converter = DemoName.class,
      completionCandidates = DemoNames.class,
      description = "send a demo xT and follow it to its end: ${COMPLETION-CANDIDATES}")
  private @Nullable Demo submit;

  @Option(
      names = "--exit-after-submit",
      description = "stop after the demo, with exit code 0 if it ended as expected")
  private boolean exitAfterSubmit;

  @Override
  public Integer call() {
    if (spec != null && slot != null && slot.compareTo(NetworkFacts.SHORTEST_SLOT) < 0)
      throw new ParameterException(spec.commandLine(), "--slot takes whole seconds, two or more");
    var terminal = new Terminal(out(), new WallClock());
    try {
      return run(terminal);
    } catch (StartFailedException | IllegalArgumentException e) {
      terminal.say("The network did not start: " + e.getMessage());
      return 1;
    }
  }

  private int run(Terminal terminal) {
    var devnet = start(terminal);
    if (submit != null) {
      var code = DemoRun.at(devnet.endpoints().console(), terminal).run(submit, Accounts.user(0));
      if (exitAfterSubmit) return code;
    }
    terminal.say("The network has failed: " + devnet.failed().toCompletableFuture().join());
    terminal.say("Read the logs in " + data.resolve("logs") + ", then start it again.");
    return 1;
  }

  private Devnet start(Terminal terminal) {
    var begin = terminal.now();
    var lock = DataLock.take(data);
    if (clean) lock.clear();
    // The terminal shows the narration, so the log goes to a file.
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    var stop = OrderlyStop.atExit(terminal);
    try {
      stop.closing().add("data directory", lock);
      var devnet = Devnet.start(options(), stop.closing(), terminal::say);
      welcome(devnet, begin, terminal);
      var narrator = Narrator.since(begin, devnet.endpoints().kafka(), terminal::say);
      stop.closing().add("narrator", narrator);
      return devnet;
    } finally {
      stop.startEnded();
    }
  }

  private static void welcome(Devnet devnet, Instant begin, Terminal terminal) {
    var seconds = Duration.between(begin, terminal.now()).toMillis() / 1000.0;
    terminal.say("the network %s is up, after %.1f s".formatted(devnet.facts().id(), seconds));
    Banner.of(devnet).forEach(terminal::line);
  }

  private DevnetOptions options() {
    var options = DevnetOptions.keptIn(data).in(processes ? Hosting.PROCESSES : Hosting.ONE_JVM);
    if (slot != null) options = options.slot(slot);
    if (chains != null) options = options.chains(chains);
    if (client != null) options = options.client(client);
    if (blockTime != null) options = options.blockTime(blockTime);
    if (traces != null) options = options.traces(traces);
    return options.on(new Listening(listen.host(), listen.port(), freePorts));
  }

  private PrintWriter out() {
    if (spec == null) throw new IllegalStateException("not run by its command line");
    return spec.commandLine().getOut();
  }

  /** The devnet calls its own console on loopback, so the host must include that interface. */
  static final class ListenAddress implements ITypeConverter<Listening> {
    @Override
    public Listening convert(String text) {
      var match = Pattern.compile("(127\\.0\\.0\\.1|0\\.0\\.0\\.0):(\\d{1,5})").matcher(text);
      if (!match.matches() || Integer.parseInt(match.group(2)) > 65_535)
        throw new TypeConversionException("write 127.0.0.1:<port> or 0.0.0.0:<port>");
      return new Listening(match.group(1), new Port(Integer.parseInt(match.group(2))), false);
    }
  }
}
