package network.superblock.devnet;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import network.superblock.devnet.infrastructure.StoreAddresses;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.service.ServiceHost;
import network.superblock.embedded.Port;

/**
 * Collects the choices for a devnet's start. A saved network keeps its slot length, its number of
 * rollups and their client.
 */
public final class DevnetOptions {
  /**
   * Says where the network listens.
   *
   * @param host the console's interface; all other parts stay on loopback
   * @param port the console's port
   * @param freePorts whether the other parts take free ports instead of their usual ones
   */
  public record ListenAddress(String host, Port port, boolean freePorts) {
    public static final ListenAddress FIXED =
        new ListenAddress("127.0.0.1", Port.fixed(8080), false);
    public static final ListenAddress FREE = new ListenAddress("127.0.0.1", Port.FREE, true);
  }

  /** Says whether the services share this JVM. */
  public enum Hosting {
    ONE_JVM,
    PROCESSES,
    /** A test may halt or pause these processes at a failpoint. */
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
  Duration distance = Duration.ZERO;
  ListenAddress listening = ListenAddress.FIXED;
  Hosting hosting = Hosting.ONE_JVM;
  Optional<StoreAddresses> stores = Optional.empty();
  UnaryOperator<ServiceHost> hostChange = UnaryOperator.identity();
  boolean underConductor;
  Optional<URI> traces = Optional.empty();

  private DevnetOptions(Path data) {
    this.data = data.toAbsolutePath().normalize();
  }

  /** A later start with the same directory continues the network. */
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

  /** Sets what the rollups run on, in order. The last entry also holds for all later rollups. */
  public DevnetOptions client(RollupClient... values) {
    clients = Optional.of(List.of(values));
    return this;
  }

  /** Gives the first rollup three members under op-conductor. It must be a new OP rollup. */
  public DevnetOptions underConductor() {
    underConductor = true;
    return this;
  }

  /** Sets the block time of the rollups on our own clock. An OP rollup's is 2 s. */
  public DevnetOptions blockTime(Duration value) {
    blockTime = value;
    return this;
  }

  /** Sets L1's block time, which OP rollups raise to 3 s. A block is final after two more. */
  public DevnetOptions l1Interval(Duration value) {
    l1Interval = value;
    return this;
  }

  /** Delays all data between Kafka and the sequencers by this time, in each direction. */
  public DevnetOptions distance(Duration value) {
    distance = value;
    return this;
  }

  /** Keeps L1's blocks open to a reorg for twice this many blocks, instead of two. */
  public DevnetOptions l1Epoch(int blocks) {
    l1Epoch = blocks;
    return this;
  }

  /**
   * Keeps the OP rollups' L1 origins this many blocks deep, instead of two. The network asks for
   * the same depth, so only a deeper reorg reaches an xT.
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

  /** Runs the network on stores that the caller has started. */
  public DevnetOptions stores(StoreAddresses value) {
    stores = Optional.of(value);
    return this;
  }

  /**
   * Wraps or replaces what starts the services, for example to change their settings. A later
   * change wraps the earlier ones.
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
}
