package network.superblock.devnet.crash;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import network.superblock.devnet.Await;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.Hosting;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.rest.XtApi;
import network.superblock.devnet.service.ServiceSpec;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.DataDirectory;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.Geth;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/**
 * A network of two rollups whose services are processes, with two replicas of the publisher and
 * slots of six seconds. The rollups run on geth if it is installed. Tests break it; each leaves it
 * whole.
 */
final class CrashNetwork implements AutoCloseable {

  static final ChainId A = Rollup.number(0).chain();
  static final ChainId B = Rollup.number(1).chain();
  static final Duration LIMIT = Duration.ofSeconds(100);

  static final Duration SLOT = Duration.ofSeconds(6);
  static final boolean ON_GETH = Geth.isInstalled();

  private final Path data;
  private final Devnet devnet;
  private final URI replica;
  private final Demos demos;
  private int users;

  private CrashNetwork(Path data, Devnet devnet, URI replica) {
    this.data = data;
    this.devnet = devnet;
    this.replica = replica;
    this.demos = new Demos(devnet.endpoints().sequencers(), new SecureRandom());
  }

  static CrashNetwork start() {
    try {
      var data = Files.createTempDirectory("superblock-crash");
      var options =
          DevnetOptions.keptIn(data)
              .slot(SLOT)
              .chains(2)
              .client(ON_GETH ? RollupClient.GETH : RollupClient.ANVIL)
              .l1Interval(Duration.ofSeconds(1))
              .on(ListenAddress.FREE)
              .in(Hosting.PROCESSES_WITH_FAILPOINTS);
      var devnet = Devnet.start(options, System.out::println);
      return new CrashNetwork(data, devnet, startReplica(devnet));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static URI startReplica(Devnet devnet) {
    var first = devnet.plan().service("slot-service");
    var port = Port.findFree();
    var second =
        new ServiceSpec("slot-service-second", first.program(), port, first.settings())
            .with("server.port", port.number())
            .with("superblock.identity.sender", "slot-service/second");
    devnet.services().start(List.of(second));
    return port.http();
  }

  Devnet devnet() {
    return devnet;
  }

  Demos demos() {
    return demos;
  }

  /** Where Kafka keeps the slot topic. */
  Path slotTopic() {
    return data.resolve("kafka").resolve("log").resolve(Topic.SLOT.topicName() + "-0");
  }

  /** The replica that does not lead now serves the same. */
  URI secondReplica() {
    return replica;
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

  void awaitReady(URI service) {
    try (var rest = new RestClient(service)) {
      Await.within(LIMIT).alias("%s is ready".formatted(service)).until(() -> isReady(rest));
    }
  }

  private static boolean isReady(RestClient rest) {
    try {
      return rest.get("/actuator/health/readiness").status() == 200;
    } catch (UncheckedIOException _) {
      return false;
    }
  }

  /** A PingPong xT of a user of its own; the last user is {@link Payment#PAYER}. */
  XtRequest signPingPong() {
    return demos.sign(Demo.PINGPONG, Accounts.user(users++ % (Accounts.USERS - 1)), A, B);
  }

  /** Submits until the queue has answered: asking again is safe. */
  XtId submit(XtRequest xt) {
    Await.within(LIMIT).alias("the queue answers").until(() -> tryToSubmit(xt));
    return xt.id();
  }

  private boolean tryToSubmit(XtRequest xt) {
    try (var api = new XtApi(devnet.endpoints().xtQueueService())) {
      api.submit(xt);
      return true;
    } catch (UncheckedIOException | IllegalStateException _) {
      return false;
    }
  }

  /** Waits for the xT's end. */
  JsonNode end(XtId xt) {
    Await.within(LIMIT).alias("xT %s ends".formatted(xt)).until(() -> hasEnded(xt));
    return report(xt).orElseThrow();
  }

  /** Waits for the end of an xT whose superblock was taken back. */
  JsonNode endAfterRollBack(XtId xt) {
    Await.within(LIMIT).alias("%s is void".formatted(xt)).until(() -> wasRolledBack(xt));
    return end(xt);
  }

  private boolean wasRolledBack(XtId xt) {
    return report(xt).stream()
        .flatMap(report -> report.get("timeline").valueStream())
        .anyMatch(event -> event.at("/reason/kind").asString("").equals("ROLLED_BACK"));
  }

  boolean hasEnded(XtId xt) {
    return report(xt).filter(report -> report.get("final").asBoolean()).isPresent();
  }

  /** Whether the xT was decided 1, as far as the queue knows. */
  boolean isCommitted(XtId xt) {
    return hasBeen(xt, "COMMITTED");
  }

  /** Whether the xT's timeline at the queue has this event. */
  boolean hasBeen(XtId xt, String status) {
    return report(xt).stream()
        .flatMap(report -> report.get("timeline").valueStream())
        .anyMatch(event -> event.get("event").asString().equals(status));
  }

  private Optional<JsonNode> report(XtId xt) {
    try (var api = new XtApi(devnet.endpoints().xtQueueService())) {
      return Optional.of(api.report(xt));
    } catch (UncheckedIOException | IllegalStateException _) {
      return Optional.empty();
    }
  }

  /** An xT that nothing disturbs is final on L1 in the end, if not at the first try. */
  XtRequest commitAnXt() {

    for (var tries = 0; tries < 4; tries++) {
      var xt = signPingPong();
      if (endsFinalized(submit(xt))) {
        return xt;
      }
    }
    throw new AssertionError("no xT commits any more");
  }

  /**
   * Waits for the end of a good xT. Faults may use up its attempts, but they never abort it
   * (docs/protocol.md, P3).
   */
  boolean endsFinalized(XtId xt) {
    var report = end(xt);
    var status = report.get("status").asString();
    assertThat(status).as("%s", report).isIn("FINALIZED", "EXHAUSTED");
    return status.equals("FINALIZED");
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
    devnet.stop(label);
  }

  /** The process that runs a service now. */
  ProcessHandle process(String label) {
    return processIn(data.resolve("processes").resolve(label + ".pid"));
  }

  /** The Postgres server. Each connection has a child process. */
  ProcessHandle postgres() {
    return processIn(data.resolve("postgres/data/postmaster.pid"));
  }

  /** Moves Kafka out of this JVM while {@code test} runs, and kills it there afterwards. */
  void withKafkaProcess(Consumer<ProcessHandle> test) {
    devnet
        .infrastructure()
        .withoutKafka(() -> {
          try (var kafka = KafkaProcess.start(data.resolve("kafka"), devnet.endpoints().kafka())) {
            test.accept(kafka.handle());
          }
        });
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
    demos.close();
    var running = processes();
    devnet.close();
    assertThat(running).hasSizeGreaterThan(8);
    assertThat(processes()).as("processes that the devnet left behind").isEmpty();
    DataDirectory.delete(data);
  }

  private List<String> processes() {
    return ProcessHandle.current()
        .descendants()
        .flatMap(process -> process.info().commandLine().stream())
        .filter(line -> line.contains(data.toString()))
        .toList();
  }
}
