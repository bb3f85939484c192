package network.superblock.devnet.cli;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import network.superblock.client.ApiException;
import network.superblock.client.XtException;
import network.superblock.contracts.node.NodeClient;
import network.superblock.contracts.node.NodeException;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.infrastructure.ChainSizeLimit;
import network.superblock.devnet.infrastructure.ShutdownSequence;
import network.superblock.devnet.network.NetworkFacts;
import network.superblock.devnet.network.NetworkFile;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ContractUpgrade;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.StartFailedException;
import network.superblock.service.clock.WallClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Runs a devnet until Ctrl-C, and prints its progress. */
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
      description = "the network's address; use host 0.0.0.0 in a container (127.0.0.1:8080)")
  private ListenAddress listen = ListenAddress.FIXED;

  @Option(
      names = "--free-ports",
      description =
          "use free ports for internal components, so that two devnets can run side by side")
  private boolean freePorts;

  @Option(names = "--slot", paramLabel = "<seconds>", description = "the length of a slot (12s)")
  private @Nullable Duration slot;

  @Option(
      names = "--chains",
      paramLabel = "<number>",
      description = "the number of rollups, 2 to 8 (2)")
  private @Nullable Integer chains;

  @Option(
      names = "--client",
      paramLabel = "<client>",
      split = ",",
      description = "the execution client: anvil, geth or op-stack; a list mixes them (anvil)")
  private List<RollupClient> clients = new ArrayList<>();

  @Option(
      names = "--block-time",
      paramLabel = "<seconds>",
      description = "how often a rollup on anvil or geth makes a block (1s)")
  private @Nullable Duration blockTime;

  @Option(
      names = "--data",
      paramLabel = "<directory>",
      description =
          "the folder for data and logs; the next start continues from it (${DEFAULT-VALUE})")
  private Path data = Path.of(".devnet");

  @Option(names = "--clean", description = "delete the saved network and start a new one")
  private boolean clean;

  @Option(names = "--processes", description = "run each service as a separate process")
  private boolean processes;

  @Option(
      names = "--artifacts",
      paramLabel = "<directory>",
      description = "Foundry's out or Hardhat's artifacts folder, for the call traces")
  private @Nullable Path artifacts;

  @Option(
      names = "--traces",
      paramLabel = "<collector>",
      description = "send traces to this collector, such as http://127.0.0.1:4318/v1/traces")
  private @Nullable URI traces;

  @Option(
      names = "--submit",
      paramLabel = "<demo>",
      description = "submit a demo xT and follow it to its end: ${COMPLETION-CANDIDATES}")
  private @Nullable Demo submit;

  @Option(
      names = "--exit-after-submit",
      description = "stop after the demo, with exit code 0 if it ended as expected")
  private boolean exitAfterSubmit;

  @Option(
      names = "--verbose",
      description = "also show the protocol at work: slots, messages, votes and blocks")
  private boolean verbose;

  @Override
  public Integer call() {
    if (spec != null && slot != null && slot.compareTo(NetworkFacts.SHORTEST_SLOT) < 0) {
      throw new ParameterException(spec.commandLine(), "--slot takes whole seconds, two or more");
    }
    if (spec != null && artifacts != null && Files.isRegularFile(artifacts)) {
      throw new ParameterException(
          spec.commandLine(), "--artifacts takes a folder, but " + artifacts + " is a file");
    }
    var terminal = new Terminal(requireNonNull(spec).commandLine().getOut(), new WallClock());
    if (artifacts != null && Files.notExists(artifacts)) {
      terminal.say("there is no folder %s yet. Traces use it after a build".formatted(artifacts));
    }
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
      var code = submit(submit, devnet.endpoints().console(), terminal);
      if (exitAfterSubmit) {
        return code;
      }
    }
    var reason = devnet.services().failed().toCompletableFuture().join();
    terminal.say("The network has failed: " + reason);
    terminal.say("Read the logs in " + data.resolve("logs") + ", then start it again.");
    return 1;
  }

  /** Runs a demo and returns its exit code. A failure leaves the network running. */
  static int submit(Demo demo, URI url, Terminal terminal) {
    try {
      return DemoRun.at(url, terminal).run(demo, Accounts.user(0));
    } catch (ApiException | NodeException | XtException e) {
      terminal.say("the demo failed: " + e.getMessage());
      terminal.say(
          "run 'superblock doctor', or try again with 'superblock demo %s'".formatted(demo));
      return 1;
    }
  }

  private Devnet start(Terminal terminal) {
    var begin = terminal.now();
    var lock = DataDirectory.kept(data).lock("devnet");
    if (clean) {
      new NetworkFile(data).deleteNetwork();
    }
    // The terminal is for the user, so the log goes to a file.
    System.setProperty("superblock.logs", data.resolve("logs").toString());
    var shutdown = new ShutdownSequence();
    var started = new CompletableFuture<Boolean>();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(shutdown, started, terminal)));
    try {
      shutdown.add("data directory", lock);
      var devnet = Devnet.start(options(), shutdown, terminal::say);
      welcome(devnet, begin, terminal);
      if (verbose) {
        shutdown.add("narrator", new Narrator(begin, devnet.endpoints().kafka(), terminal));
      }
      shutdown.add("size limit", new ChainSizeLimit(data, devnet.services()::fail));
      return devnet;
    } finally {
      started.complete(true);
    }
  }

  private void welcome(Devnet devnet, Instant begin, Terminal terminal) {
    var seconds = Duration.between(begin, terminal.now()).toMillis() / 1000.0;
    terminal.say("the network %s is up, after %.1f s".formatted(devnet.facts().id(), seconds));
    if (verbose && devnet.facts().clients().contains(RollupClient.ANVIL)) {
      terminal.say("rollups on anvil have no verifying client, so the registry waives it for them");
    }
    var first = new NodeClient(devnet.chains().rollups().getFirst().node().rpc());
    Banner.print(
        devnet.endpoints(), ContractUpgrade.versionsOn(first), data.resolve("env"), terminal);
  }

  private DevnetOptions options() {
    var options = DevnetOptions.keptIn(data).in(processes ? Hosting.PROCESSES : Hosting.ONE_JVM);
    if (slot != null) {
      options.slot(slot);
    }
    if (chains != null) {
      options.chains(chains);
    }
    if (!clients.isEmpty()) {
      options.client(clients.toArray(RollupClient[]::new));
    }
    if (blockTime != null) {
      options.blockTime(blockTime);
    }
    if (traces != null) {
      options.traces(traces);
    }
    if (artifacts != null) {
      options.artifacts(artifacts);
    }
    return options.debugging().on(new ListenAddress(listen.host(), listen.port(), freePorts));
  }

  private static void stop(
      ShutdownSequence shutdown, CompletableFuture<Boolean> started, Terminal terminal) {
    if (shutdown.isEmpty()) {
      return;
    }
    terminal.say("stopping the services, then Kafka, Postgres and the chains");
    shutdown.close();
    // Wait for an interrupted startup to end, so that no half-started component outlives the JVM.
    started.completeOnTimeout(false, 30, TimeUnit.SECONDS).join();
    terminal.say("stopped; the next start continues this network");
  }
}
