package network.superblock.devnet;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.superblock.devnet.infrastructure.StoreAddresses;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.service.ServiceHost;
import network.superblock.embedded.Port;
import network.superblock.embedded.ethereum.GethL1;

/**
 * Options for starting a devnet. An existing network keeps its saved slot length, rollup count and
 * execution clients.
 */
public final class DevnetOptions {
  /**
   * The network's listen address.
   *
   * @param host the console's interface; all other components stay on loopback
   * @param port the console's port
   * @param freePorts whether the other components use free ports instead of their defaults
   */
  public record ListenAddress(String host, Port port, boolean freePorts) {
    public static final ListenAddress FIXED =
        new ListenAddress("127.0.0.1", Port.fixed(8080), false);
    public static final ListenAddress FREE = new ListenAddress("127.0.0.1", Port.FREE, true);
  }

  /** Whether the services run in this JVM or as separate processes. */
  public enum Hosting {
    ONE_JVM,
    PROCESSES,
    /** Each service runs in its own process, which a test can halt or pause at a failpoint. */
    PROCESSES_WITH_FAILPOINTS
  }

  final Path data;
  Optional<Duration> slot = Optional.empty();
  Optional<Integer> chains = Optional.empty();
  Optional<List<RollupClient>> clients = Optional.empty();
  Duration blockTime = Duration.ofSeconds(1);
  Duration l1Interval = Duration.ofSeconds(2);
  int l1Epoch = 1;
  int l1Confs = 2;
  Optional<Instant> gethL1 = Optional.empty();
  Duration distance = Duration.ZERO;
  ListenAddress listening = ListenAddress.FIXED;
  Hosting hosting = Hosting.ONE_JVM;
  Optional<StoreAddresses> stores = Optional.empty();
  UnaryOperator<ServiceHost> hostChange = UnaryOperator.identity();
  boolean underConductor;
  Optional<URI> traces = Optional.empty();
  boolean debugging;
  boolean upgradesContracts = true;
  Optional<Path> artifacts = Optional.empty();

  private DevnetOptions(Path data) {
    this.data = data.toAbsolutePath().normalize();
  }

  /** Persists the network in {@code data}, so that a later start resumes it. */
  public static DevnetOptions keptIn(Path data) {
    return new DevnetOptions(data);
  }

  public DevnetOptions slot(Duration value) {
    slot = Optional.of(value);
    return this;
  }

  public DevnetOptions chains(int value) {
    chains = Optional.of(value);
    return this;
  }

  /** Sets each rollup's execution client. The last entry applies to all remaining rollups. */
  public DevnetOptions client(RollupClient... values) {
    clients = Optional.of(List.of(values));
    return this;
  }

  /** Runs the first rollup, a new OP Stack chain, with three sequencers under op-conductor. */
  public DevnetOptions underConductor() {
    underConductor = true;
    return this;
  }

  /** Leaves the contracts of an earlier release's network as they are, for {@code rollup join}. */
  public DevnetOptions keepingContracts() {
    upgradesContracts = false;
    return this;
  }

  /** Sets the block time of standalone rollups. OP Stack rollups use 2 s. */
  public DevnetOptions blockTime(Duration value) {
    blockTime = value;
    return this;
  }

  /** Sets L1's block time, at least 3 s with OP rollups. Finality takes two blocks by default. */
  public DevnetOptions l1Interval(Duration value) {
    l1Interval = value;
    return this;
  }

  /**
   * Runs L1 on geth instead of anvil. Every start of one network needs the same choice.
   *
   * @param glamsterdam when the fork activates; see {@link GethL1#start}
   */
  public DevnetOptions l1OnGeth(Instant glamsterdam) {
    gethL1 = Optional.of(glamsterdam);
    return this;
  }

  /** Delays all data between Kafka and the sequencers by this time, in each direction. */
  public DevnetOptions distance(Duration value) {
    distance = value;
    return this;
  }

  /** Sets the number of blocks in an L1 epoch, 1 by default. L1 finality takes two epochs. */
  public DevnetOptions l1Epoch(int blocks) {
    l1Epoch = blocks;
    return this;
  }

  /**
   * Sets how many blocks op-node stays behind the L1 head, 2 by default. Only an L1 reorg deeper
   * than that can affect an xT.
   */
  public DevnetOptions l1Confs(int blocks) {
    l1Confs = blocks;
    return this;
  }

  public DevnetOptions on(ListenAddress value) {
    listening = value;
    return this;
  }

  public DevnetOptions in(Hosting value) {
    hosting = value;
    return this;
  }

  /** Uses Kafka and Postgres servers that the caller has started. */
  public DevnetOptions stores(StoreAddresses value) {
    stores = Optional.of(value);
    return this;
  }

  /**
   * Wraps or replaces the service launcher, for example to change the services' settings. Later
   * wrappers wrap earlier ones.
   */
  public DevnetOptions changeHost(UnaryOperator<ServiceHost> value) {
    var earlier = hostChange;
    hostChange = host -> value.apply(earlier.apply(host));
    return this;
  }

  /** Sends the services' spans to this OTLP collector. */
  public DevnetOptions traces(URI value) {
    traces = Optional.of(value);
    return this;
  }

  /**
   * Serves call traces and the rollups' {@code debug_trace*} methods, which a live network does
   * not.
   */
  public DevnetOptions debugging() {
    debugging = true;
    return this;
  }

  /** Makes call traces decode the contracts in this Foundry {@code out} folder. */
  public DevnetOptions artifacts(Path folder) {
    artifacts = Optional.of(folder.toAbsolutePath().normalize());
    return this;
  }
}
