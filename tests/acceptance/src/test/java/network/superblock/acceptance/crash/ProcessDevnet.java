package network.superblock.acceptance.crash;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import network.superblock.acceptance.Await;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.GreedyUser;
import network.superblock.acceptance.Refusals;
import network.superblock.acceptance.TestDevnet;
import network.superblock.api.network.HealthReport;
import network.superblock.client.ApiException;
import network.superblock.client.SuperblockClient;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import org.springframework.util.FileSystemUtils;

/**
 * A network whose services are processes, with two replicas of the publisher. The rollups run on
 * geth if it is installed. Tests break it; each leaves it whole.
 */
public final class ProcessDevnet extends TestDevnet {

  static final boolean ON_GETH = Geth.isInstalled();
  static final String FIRST_REPLICA = "slot-service";
  static final String SECOND_REPLICA = "slot-service-second";

  private final Path data;
  private final ServiceSpec second;
  private final Map<URI, SuperblockClient> clients = new ConcurrentHashMap<>();
  private int users;

  private ProcessDevnet(Path data) {
    super(
        options(data)
            .client(ON_GETH ? RollupClient.GETH : RollupClient.ANVIL)
            .in(Hosting.PROCESSES_WITH_FAILPOINTS));
    this.data = data;
    var first = devnet().plan().service(FIRST_REPLICA);
    var port = Port.findFree();
    this.second =
        new ServiceSpec(SECOND_REPLICA, first.program(), port, first.settings())
            .with("server.port", port.number())
            .with("superblock.identity.sender", "slot-service/second");
    devnet().services().start(List.of(second));
  }

  /** Starts the services from their executable jars, which Maven must have packaged. */
  public static ProcessDevnet start(Path data) {
    return new ProcessDevnet(data);
  }

  /** Returns the directory of all its servers. */
  public Path data() {
    return data;
  }

  /** Where Kafka keeps the slot topic. */
  Path slotTopic() {
    return data.resolve("kafka").resolve("log").resolve(Topic.SLOT.topicName() + "-0");
  }

  private ServiceSpec service(String label) {
    return label.equals(SECOND_REPLICA) ? second : devnet().plan().service(label);
  }

  URI addressOf(String label) {
    return service(label).http();
  }

  /** Returns a client of one process, past the console. */
  SuperblockClient clientOf(String label) {
    return clients.computeIfAbsent(addressOf(label), TestDevnet::clientAt);
  }

  /** Starts to count the blocks of these rollups. */
  List<BlockCount> countBlocks(ChainId... chains) {
    return Stream.of(chains)
        .map(chain -> BlockCount.start(addressOf("sequencer-" + chain)))
        .toList();
  }

  /** Arms a failpoint of one process. */
  void arm(String label, String point, String action) {
    var directory = directory(label);
    try {
      var draft = Files.writeString(directory.resolve(point + ".new"), action);
      Files.deleteIfExists(reached(label, point));
      Files.move(draft, directory.resolve(point), ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Takes back whatever is armed or held. */
  void disarm() {
    try (var files = Files.walk(data.resolve("failpoints"))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitReached(String label, String point) {
    Await.within(LIMIT)
        .alias("%s comes to %s".formatted(label, point))
        .until(() -> Files.exists(reached(label, point)));
  }

  void awaitReachedByOne(List<String> labels, String point) {
    Await.within(LIMIT)
        .alias("one of %s comes to %s".formatted(labels, point))
        .until(() -> labels.stream().anyMatch(l -> Files.exists(reached(l, point))));
  }

  private Path reached(String label, String point) {
    return directory(label).resolve(point + ".reached");
  }

  private Path directory(String label) {
    return data.resolve("failpoints").resolve(label);
  }

  void awaitReady(String label) {
    Await.within(LIMIT)
        .alias(label + " is ready")
        .ignoreExceptionsMatching(it -> it instanceof ApiException failure && failure.isTemporary())
        .until(() -> clientOf(label).actuator().health("readiness"), HealthReport::isUp);
  }

  /** A PingPong xT of a user of its own. */
  XtRequest signPingPong() {
    return sign(Demo.PINGPONG, nextUser());
  }

  /** Rotates through the demo users but the last, who is {@link Payment#PAYER}. */
  DevKey nextUser() {
    return Accounts.user(users++ % (Accounts.USERS - 1));
  }

  /** Submits a new xT of a greedy user, which the queue must take at once. */
  XtRequest submitPingPong() {
    var xt = signPingPong();
    submit(xt);
    GreedyUser.offerNoncesAfterTheCommit(this, xt);
    return xt;
  }

  /** Submits a new xT, which must become final on L1. */
  XtRequest commitAnXt() {
    var xt = submitPingPong();
    finalized(xt.id());
    return xt;
  }

  /** Submits a greedy user's xT to a queue that may be down. Sending the same xT again is safe. */
  void submitWhenTheQueueIsBack(XtRequest xt) {
    var refusal =
        Await.within(LIMIT)
            .alias("the queue responds")
            .ignoreException(ApiException.Unreachable.class)
            .until(
                () -> Refusals.of(() -> queue().submit(xt)),
                it -> it.isEmpty() || it.get().status() != 503);
    assertThat(refusal).isEmpty();
    GreedyUser.offerNoncesAfterTheCommit(this, xt);
  }

  /** Whether the xT's timeline at the queue has this event. */
  boolean hasBeen(XtId xt, String event) {
    return eventsOf(report(xt)).contains(event);
  }

  /** Sends a signal such as {@code STOP} to a service's process. */
  void signal(String name, String label) {
    signal(name, List.of(process(label)));
  }

  void signal(String name, List<ProcessHandle> processes) {
    var command = new ArrayList<>(List.of("kill", "-" + name));
    for (var process : processes) {
      command.add(Long.toString(process.pid()));
    }
    try {
      assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Sends SIGKILL to a service, which stays away until a test restarts it. */
  void kill(String label) {
    process(label).destroyForcibly();
    devnet().services().stop(service(label));
  }

  /** Starts killed services, and returns when they are ready. */
  void restart(String... labels) {
    devnet().services().start(Stream.of(labels).map(this::service).toList());
  }

  /** Starts a killed service with one changed setting, and returns when it is ready. */
  void restartWith(String label, String setting, Object value) {
    devnet().services().start(List.of(service(label).with(setting, value)));
  }

  /** The process that runs a service now. */
  public ProcessHandle process(String label) {
    return processIn(data.resolve("processes").resolve(label + ".pid"));
  }

  /** The Postgres server. Each connection has a child process. */
  ProcessHandle postgres() {
    return processIn(data.resolve("postgres/data/postmaster.pid"));
  }

  private static ProcessHandle processIn(Path pidFile) {
    try {
      return ProcessHandle.of(Long.parseLong(Files.readAllLines(pidFile).getFirst())).orElseThrow();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {

    var running = processes();
    super.close();
    keepLogs();
    assertThat(running).hasSizeGreaterThan(8);
    assertThat(processes()).as("processes that the devnet left behind").isEmpty();
  }

  /** The network's directory is deleted, but a failed test needs the services' logs. */
  private void keepLogs() {
    try {
      FileSystemUtils.copyRecursively(data.resolve("logs"), Path.of("target", "service-logs"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> processes() {
    return ProcessHandle.current()
        .descendants()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(data.toString()))
        .toList();
  }
}
