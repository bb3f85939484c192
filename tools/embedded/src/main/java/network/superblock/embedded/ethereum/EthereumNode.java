package network.superblock.embedded.ethereum;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Polling;
import network.superblock.embedded.Port;
import network.superblock.embedded.ProcessWatchdog;
import network.superblock.embedded.ServerProcess;
import network.superblock.embedded.StartFailedException;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.ethereum.jsonrpc.MalformedResponseException;
import network.superblock.jsonrpc.JsonRpcClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs anvil or {@link Geth} on loopback, and restarts it when it dies. */
public final class EthereumNode implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(EthereumNode.class);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration PORT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(6);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(2);
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 5_000;

  private final String program;
  private final NodeCommand command;
  private final DataDirectory.LockedDirectory directory;
  private final Port port;
  private final long chainId;
  private final JsonRpcClient rpc;
  private volatile Optional<Process> process = Optional.empty();

  EthereumNode(
      String program,
      NodeCommand command,
      DataDirectory.LockedDirectory directory,
      Port port,
      long chainId) {
    this.program = program;
    this.command = command;
    this.directory = directory;
    this.port = port;
    this.chainId = chainId;
    this.rpc = JsonRpcClient.of(port.http(), PROBE_TIMEOUT);
    start();
  }

  /** Locks the directory, and ends a node that a killed JVM left running in it. */
  static DataDirectory.LockedDirectory lock(DataDirectory data, String program) {
    var directory = data.lock("node");
    ServerProcess.find(directory.resolve(program + ".pid"), directory.root())
        .ifPresent(orphan -> orphan.stop("TERM"));
    return directory;
  }

  /**
   * Starts an anvil and returns when it answers.
   *
   * @throws StartFailedException if anvil is missing or fails, or the port or directory is in use
   */
  public static EthereumNode start(NodeOptions options) {
    var program = NodeBinaries.ofThisProcess().anvil();
    var directory = lock(options.data(), "anvil");
    var state = new StateFile(directory.resolve("state.json"));
    return directory.startOn(
        options.port(),
        port -> {
          var command = new AnvilCommand(program, options, state, port);
          return new EthereumNode("anvil", command, directory, port, options.genesis().chainId());
        });
  }

  /** Starts a stopped node again, on the same port. */
  public synchronized void start() {
    if (!directory.lock().isOpen()) {
      throw new IllegalStateException("the node is closed");
    }
    if (process.isPresent()) {
      return;
    }
    var started = launch();
    if (!Polling.until(START_TIMEOUT, () -> !started.isAlive() || answers())
        || !started.isAlive()) {
      var reason = started.isAlive() ? "it does not answer; try again" : "it ended by itself";
      kill();
      process = Optional.empty();
      throw new StartFailedException(
          "%s did not start on port %d: %s%n%s"
              .formatted(program, port.number(), reason, directory.tail(program + ".log")));
    }
    Thread.ofVirtual().name(program + "-" + port.number()).start(() -> supervise(started));
  }

  public long chainId() {
    return chainId;
  }

  /** Says whether the node answers. Another chain ID means that another node has taken the port. */
  boolean answers() {
    try {
      return rpc.call("eth_chainId").asString("").equals("0x" + Long.toHexString(chainId));
    } catch (UncheckedIOException | JsonRpcException | MalformedResponseException _) {
      return false;
    }
  }

  public Port port() {
    return port;
  }

  public URI rpc() {
    return port.http();
  }

  /** Returns the process that runs the node now. */
  public ProcessHandle handle() {
    return running().handle();
  }

  /** Sends SIGKILL. The node comes back by itself, perhaps without its last blocks. */
  public synchronized void kill() {
    running().kill();
  }

  /** Makes the node take connections and answer nothing, until {@link #resume}. */
  public void pause() {
    running().signal("STOP");
  }

  public void resume() {
    running().signal("CONT");
  }

  public void awaitAnswer() {
    if (!Polling.until(START_TIMEOUT, this::answers)) {
      throw new IllegalStateException("the node at " + rpc() + " does not answer");
    }
  }

  /** Lets the node save its chain and end, until {@link #start()}. */
  public synchronized void stop() {
    if (process.isEmpty()) {
      return;
    }
    running().stop("TERM");
    process = Optional.empty();
    Polling.until(PORT_TIMEOUT, port::isFree);
  }

  @Override
  public synchronized void close() {
    stop();
    directory.close();
  }

  private ServerProcess running() {
    return new ServerProcess(
        process.orElseThrow(() -> new IllegalStateException("the node is stopped")).toHandle());
  }

  private Process launch() {
    var output = Redirect.appendTo(directory.resolve(program + ".log").toFile());
    try {
      var builder = new ProcessBuilder(command.prepare());
      var started = builder.redirectErrorStream(true).redirectOutput(output).start();
      var _ = started.onExit().thenRun(ProcessWatchdog.on(started.toHandle(), "TERM")::close);
      Files.writeString(directory.resolve(program + ".pid"), Long.toString(started.pid()));
      process = Optional.of(started);
      return started;
    } catch (IOException e) {
      throw new StartFailedException("cannot run " + program + ": " + e.getMessage(), e);
    }
  }

  private void supervise(Process first) {
    var pause = FIRST_PAUSE_MILLIS;
    try {
      for (var watched = first; isCurrent(watched); watched = backUpOrRestart(watched)) {
        var died = watched.waitFor(BACKUP_INTERVAL);
        if (died) {
          TimeUnit.MILLISECONDS.sleep(pause);
        }
        pause = died ? Math.min(2 * pause, LONGEST_PAUSE_MILLIS) : FIRST_PAUSE_MILLIS;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean isCurrent(Process watched) {
    return process.equals(Optional.of(watched));
  }

  /** Returns the process to watch next. */
  private synchronized Process backUpOrRestart(Process watched) {
    if (!isCurrent(watched)) {
      return watched;
    }
    try {
      if (!watched.isAlive()) {
        log.warn("{} at {} ended with status {}: restarting", program, rpc(), watched.exitValue());
        return launch();
      }
      command.backUp();
    } catch (UncheckedIOException | StartFailedException e) {
      log.warn("cannot back up or restart {} at {}", program, rpc(), e);
    }
    return watched;
  }
}
