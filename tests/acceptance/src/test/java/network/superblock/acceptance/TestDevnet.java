package network.superblock.acceptance;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.rest.RestClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.Rollup;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.XtRequest;
import tools.jackson.databind.JsonNode;

/**
 * Runs a whole devnet of two rollups with slots of six seconds on free ports, and asks its services
 * what a user would ask.
 */
public class TestDevnet implements AutoCloseable {

  public static final ChainId A = Rollup.number(0).chain();
  public static final ChainId B = Rollup.number(1).chain();

  /** For whatever takes some slots; generous, for machines that have other things to do. */
  public static final Duration LIMIT = Duration.ofSeconds(100);

  public static final L1Deployment ON_L1 = L1Deployment.by(Accounts.owner().address());

  public static final Duration SLOT = Duration.ofSeconds(6);
  private static final Duration L1_INTERVAL = Duration.ofSeconds(1);

  private final Devnet devnet;

  private final Demos demos;
  private final Queue queue;
  private final RestClient slots;
  private final RestClient superblocks;
  private final RestClient blocks;
  private final NodeClient l1;
  private final SortedMap<ChainId, GatewayView> gateways = new TreeMap<>();
  private final SortedMap<ChainId, RollupView> rollups = new TreeMap<>();

  /** Returns when all services are ready. */
  protected TestDevnet(DevnetOptions options) {
    this.devnet = Devnet.start(options, System.out::println);
    var at = devnet.endpoints();

    this.demos = new Demos(at.sequencers(), new SecureRandom());
    this.queue = new Queue(at.xtQueueService());
    this.slots = new RestClient(at.slotService());
    this.superblocks = new RestClient(at.superblockService());
    this.blocks = new RestClient(at.blockStoreService());
    this.l1 = devnet.chains().l1Client();
    at.gateways().forEach((chain, gateway) -> gateways.put(chain, new GatewayView(gateway)));
    at.nodes()
        .forEach((chain, node) ->
            rollups.put(chain, new RollupView(chain, of(chain, at.sequencers()), node)));
  }

  /** Starts a network in this JVM, or continues the one in {@code data}. */
  public static TestDevnet start(Path data) {
    return start(data, RollupClient.ANVIL);
  }

  public static TestDevnet start(Path data, RollupClient... clients) {
    return new TestDevnet(options(data).client(clients));
  }

  protected static DevnetOptions options(Path data) {
    return DevnetOptions.keptIn(data)
        .slot(SLOT)
        .chains(2)
        .l1Interval(L1_INTERVAL)
        .on(ListenAddress.FREE);
  }

  /** Lets an outage last a fixed time. */
  public static void sleep(Duration length) {
    try {
      Thread.sleep(length);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  public Devnet devnet() {
    return devnet;
  }

  public Demos demos() {
    return demos;
  }

  public Queue queue() {
    return queue;
  }

  RollupView rollup(ChainId chain) {
    return of(chain, rollups);
  }

  private static <T> T of(ChainId chain, SortedMap<ChainId, T> all) {
    var found = all.get(chain);
    if (found == null) {
      throw new IllegalArgumentException("no rollup " + chain);
    }
    return found;
  }

  List<RollupView> bothRollups() {
    return List.of(rollup(A), rollup(B));
  }

  /** The gateway that publishes for a rollup's sequencer. */
  GatewayView gateway(ChainId chain) {
    return of(chain, gateways);
  }

  /** Sends a demo xT from A to B. */
  SentXt send(Demo demo, DevKey user) {
    return SentXt.send(queue, demo, sign(demo, user));
  }

  /** The same from B to A. */
  SentXt sendBack(Demo demo, DevKey user) {
    return SentXt.send(queue, demo, demos.sign(demo, user, B, A));
  }

  /** Sends a PingPong xT, which must become final on L1, and returns its report. */
  public JsonNode finalizePingPong(DevKey user) {
    return queue.finalized(queue.submit(sign(Demo.PINGPONG, user)));
  }

  /** A demo xT from A to B, signed and not sent. */
  public XtRequest sign(Demo demo, DevKey user) {
    return demos.sign(demo, user, A, B);
  }

  /** A service's answer that must be good. */
  JsonNode slot(long number) {
    return slots.get("/api/v1/slots/" + number).required();
  }

  JsonNode currentSlot() {
    return slots.get("/api/v1/slots/current").required();
  }

  JsonNode registry() {
    return slots.get("/api/v1/rollups").required();
  }

  public JsonNode superblock(long number) {
    return superblocks.get("/api/v1/superblocks/" + number).required();
  }

  JsonNode superblock(Hash32 hash) {
    return superblocks.get("/api/v1/superblocks/" + hash).required();
  }

  /** The number of the last superblock; 0 before the first. */
  public long lastSuperblock() {
    var latest = superblocks.get("/api/v1/superblocks/latest");
    return latest.status() == 404 ? 0 : latest.required().get("number").asLong();
  }

  JsonNode proof(long superblock, ChainId chain) {
    return superblocks
        .get("/api/v1/superblocks/%d/proofs/%s".formatted(superblock, chain))
        .required();
  }

  public JsonNode storedBlock(ChainId chain, long number) {
    return blocks.get("/api/v1/chains/%s/blocks/%s".formatted(chain, number)).required();
  }

  public JsonNode lastStoredBlock(ChainId chain) {
    return blocks.get("/api/v1/chains/%s/blocks/latest".formatted(chain)).required();
  }

  public NodeClient l1() {
    return l1;
  }

  /** Asks the settlement contract. */
  <R> R settlement(ContractCall<R> call) {
    return l1.read(ON_L1.settlement(), call);
  }

  @Override
  public void close() {
    gateways.values().forEach(GatewayView::close);

    queue.close();
    for (var service : List.of(slots, superblocks, blocks)) {
      service.close();
    }
    devnet.close();
  }
}
