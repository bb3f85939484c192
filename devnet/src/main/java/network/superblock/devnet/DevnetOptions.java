package network.superblock.devnet;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import network.superblock.devnet.network.Ports;
import network.superblock.devnet.network.RollupClient;
import network.superblock.embedded.Port;

/**
 * How to start a devnet.
 *
 * @param data keeps everything; a later start with the same directory continues the network
 * @param slot a slot's length; for a kept network it must be the same, or empty
 * @param chains how many rollups; for a kept network it must be the same, or empty
 * @param client what runs the rollups; for a kept network it must be the same, or empty
 * @param blockTime how often the rollups make a block, in whole seconds
 * @param l1Interval between two blocks of L1, which are final two blocks later
 * @param distance how long data takes between Kafka and each rollup's sequencer, one way
 * @param listening on which ports
 * @param hosting how the services run
 * @param traces the collector that gets the services' spans, by OTLP over HTTP
 */
public record DevnetOptions(
    Path data,
    Optional<Duration> slot,
    Optional<Integer> chains,
    Optional<RollupClient> client,
    Duration blockTime,
    Duration l1Interval,
    Duration distance,
    Listening listening,
    Hosting hosting,
    Optional<URI> traces) {

  /**
   * Says where the network listens.
   *
   * @param host the console's interface; all other parts stay on loopback
   * @param port the console's port
   * @param freePorts whether the other parts take free ports instead of their usual ones
   */
  public record Listening(String host, Port port, boolean freePorts) {
    public static final Listening FIXED = new Listening("127.0.0.1", Port.fixed(8080), false);
    public static final Listening FREE = new Listening("127.0.0.1", Port.FREE, true);

    Ports ports(int chains) {
      var console = port.equals(Port.FREE) ? Port.findFree() : port;
      return freePorts ? Ports.free(chains, console) : Ports.fixed(chains, console);
    }
  }

  /** Whether the services share this JVM. */
  public enum Hosting {
    ONE_JVM,
    PROCESSES,
    /** Processes that start quickly, once the first network after a build has practised it. */
    QUICK_PROCESSES,
    /** Processes of a test, which may end or hold them at a failpoint. */
    PROCESSES_WITH_FAILPOINTS
  }

  /** In one JVM, on the fixed ports. */
  public static DevnetOptions keptIn(Path data) {
    return new DevnetOptions(
        data,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Duration.ofSeconds(1),
        Duration.ofSeconds(2),
        Duration.ZERO,
        Listening.FIXED,
        Hosting.ONE_JVM,
        Optional.empty());
  }

  public DevnetOptions slot(Duration other) {
    return new DevnetOptions(
        data,
        Optional.of(other),
        chains,
        client,
        blockTime,
        l1Interval,
        distance,
        listening,
        hosting,
        traces);
  }

  public DevnetOptions chains(int other) {
    return new DevnetOptions(
        data,
        slot,
        Optional.of(other),
        client,
        blockTime,
        l1Interval,
        distance,
        listening,
        hosting,
        traces);
  }

  public DevnetOptions client(RollupClient other) {
    return new DevnetOptions(
        data,
        slot,
        chains,
        Optional.of(other),
        blockTime,
        l1Interval,
        distance,
        listening,
        hosting,
        traces);
  }

  public DevnetOptions blockTime(Duration other) {
    return new DevnetOptions(
        data, slot, chains, client, other, l1Interval, distance, listening, hosting, traces);
  }

  public DevnetOptions l1Interval(Duration other) {
    return new DevnetOptions(
        data, slot, chains, client, blockTime, other, distance, listening, hosting, traces);
  }

  public DevnetOptions distance(Duration other) {
    return new DevnetOptions(
        data, slot, chains, client, blockTime, l1Interval, other, listening, hosting, traces);
  }

  public DevnetOptions on(Listening other) {
    return new DevnetOptions(
        data, slot, chains, client, blockTime, l1Interval, distance, other, hosting, traces);
  }

  public DevnetOptions in(Hosting other) {
    return new DevnetOptions(
        data, slot, chains, client, blockTime, l1Interval, distance, listening, other, traces);
  }

  public DevnetOptions traces(URI other) {
    return new DevnetOptions(
        data,
        slot,
        chains,
        client,
        blockTime,
        l1Interval,
        distance,
        listening,
        hosting,
        Optional.of(other));
  }
}
