package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static network.superblock.protocol.queue.StatusName.QUEUED;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import network.superblock.api.block.BlockReport;
import network.superblock.api.order.OrderQuote;
import network.superblock.api.order.UnsignedOrder;
import network.superblock.api.superblock.SuperblockReport;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.PreparedXt;
import network.superblock.api.xt.SimulationReport;
import network.superblock.api.xt.StatusResponse;
import network.superblock.api.xt.UnsignedXt;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.BlockApi;
import network.superblock.client.GatewayApi;
import network.superblock.client.SlotApi;
import network.superblock.client.SuperblockApi;
import network.superblock.client.SuperblockClient;
import network.superblock.client.XtSigner;
import network.superblock.contracts.CallRouterContract;
import network.superblock.contracts.ContractCall;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.TokenContract;
import network.superblock.contracts.node.NodeClient;
import network.superblock.devnet.Devnet;
import network.superblock.devnet.DevnetOptions;
import network.superblock.devnet.DevnetOptions.ListenAddress;
import network.superblock.devnet.chain.DevKey;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.demo.Demos;
import network.superblock.devnet.network.RollupClient;
import network.superblock.devnet.setup.Accounts;
import network.superblock.devnet.setup.ChainSetup;
import network.superblock.devnet.setup.Rollup;
import network.superblock.embedded.Port;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.market.MarketNetwork;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;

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
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  /** The test account that funds new users. Neither the handbook nor the live page uses it. */
  private static final int FUNDER = 6;

  private static final Wei USERS_ETHER = new Wei(BigInteger.TEN.pow(18 + 2));
  private static final BigInteger USERS_GOLD = BigInteger.TEN.pow(18 + 3);

  private final Devnet devnet;

  private final Demos demos;
  private final SuperblockClient console;
  private final SuperblockClient queue;
  private final SlotApi slots;
  private final SuperblockApi superblocks;
  private final BlockApi blocks;
  private final NodeClient l1;
  private final SortedMap<ChainId, RollupView> rollups = new TreeMap<>();

  /** Returns when all services are ready. */
  protected TestDevnet(DevnetOptions options) {
    this.devnet = Devnet.start(options, System.out::println);
    var at = devnet.endpoints();

    this.demos = new Demos(at.sequencers(), new SecureRandom());
    this.console = clientAt(at.console());
    this.queue = clientAt(at.xtQueueService());
    this.slots = clientAt(at.slotService()).slots();
    this.superblocks = clientAt(at.superblockService()).superblocks();
    this.blocks = clientAt(at.blockStoreService()).blocks();
    this.l1 = devnet.chains().l1Client();
    at.nodes()
        .forEach((chain, node) ->
            rollups.put(chain, new RollupView(chain, of(chain, at.sequencers()), node)));
    // The client's first call loads its classes, which must not happen while a test takes the time.
    new SuperblockClient(at.console()).network();
  }

  /** Starts a network in this JVM, or continues the one in {@code data}. */
  public static TestDevnet start(Path data) {
    return start(data, RollupClient.ANVIL);
  }

  public static TestDevnet start(Path data, RollupClient... clients) {
    return new TestDevnet(options(data).client(clients));
  }

  /** Starts a network whose console has this port, so that a later network can take its place. */
  public static TestDevnet startOn(Port console, Path data) {
    return new TestDevnet(options(data).on(new ListenAddress("127.0.0.1", console, true)));
  }

  /** Continues a release's network, and leaves it to the test to deploy newer contracts. */
  public static TestDevnet startKeepingContracts(Path data, RollupClient... clients) {
    return new TestDevnet(options(data).client(clients).keepingContracts());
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

  /** Describes this network to a market. The owner pays for its users. */
  public MarketNetwork forMarket() {
    var at = devnet.endpoints();
    var mempools = new TreeMap<>(at.nodes());
    for (var rollup : devnet.facts().rollups()) {
      if (devnet.facts().clientOf(rollup) == RollupClient.ANVIL) {
        mempools.put(rollup.chain(), of(rollup.chain(), at.sequencers()));
      }
    }
    return MarketNetwork.of(
        at.console(), ChainSetup.ON_ROLLUPS.mailbox(), Accounts.owner().signingKey(), mempools);
  }

  public Demos demos() {
    return demos;
  }

  /** Returns a client that fails unless each response comes within ten seconds. */
  public static SuperblockClient clientAt(URI service) {
    return new SuperblockClient(service).withTimeout(RESPONSE_TIMEOUT);
  }

  /** Returns a client of the network's one address. */
  public SuperblockClient console() {
    return console;
  }

  /** Returns a client of the queue's own address, which works while the console is away. */
  public SuperblockClient queue() {
    return queue;
  }

  /** Returns the signer of a user's prepared xTs. */
  static XtSigner signerOf(DevKey user) {
    return new XtSigner(
        ChainSetup.ON_ROLLUPS.mailbox(), List.of(user.signingKey()), InstantSource.system());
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
  GatewayApi gateway(ChainId chain) {
    return clientAt(of(chain, devnet.endpoints().gateways())).gateway();
  }

  /** Returns an account that no other test uses, with ether and GOLD on both rollups. */
  DevKey newUser() {
    return newUsers(1).getFirst();
  }

  /** Funds several {@link #newUser new users} at once. They have no reputation. */
  List<DevKey> newUsers(int count) {
    var users =
        Stream.generate(() -> DevKey.named("user " + UUID.randomUUID())).limit(count).toList();
    var last = bothRollups().stream().collect(toMap(RollupView::sequencer, it -> fund(it, users)));
    last.forEach(NodeClient::awaitSuccess);
    return users;
  }

  /** Sends the funds, and returns the hash of the last transaction. */
  private synchronized Hash32 fund(RollupView rollup, List<DevKey> users) {
    var funder = Accounts.user(FUNDER);
    var nonce = rollup.nextNonce(funder);
    var last = Hash32.ZERO;
    for (var user : users) {
      var ether =
          DevKey.unsigned(nonce++, Optional.of(user.address()), USERS_ETHER, Bytes.EMPTY, 21_000);
      var _ =
          rollup
              .sequencer()
              .send(SignedTransaction.sign(ether, funder.signingKey(), rollup.chain()).raw());
      var gold = TokenContract.transfer(user.address(), USERS_GOLD);
      last =
          rollup.sequencer().send(rollup.sign(funder, nonce++, RollupView.CONTRACTS.token(), gold));
    }
    return last;
  }

  /** Sends a demo xT from A to B. */
  SentXt send(Demo demo, DevKey user) {
    return SentXt.send(this, demo, sign(demo, user));
  }

  /** The same from B to A. */
  SentXt sendBack(Demo demo, DevKey user) {
    return SentXt.send(this, demo, demos.sign(demo, user, B, A));
  }

  /** Sends a PingPong xT, which must become final on L1, and returns its report. */
  public XtReport finalizePingPong(DevKey user) {
    return finalized(submit(sign(Demo.PINGPONG, user)));
  }

  /** A demo xT from A to B, signed and not sent. */
  public XtRequest sign(Demo demo, DevKey user) {
    return demos.sign(demo, user, A, B);
  }

  /** Has the user pay at least this much gas in one xT, whose legs call the precompile BLAKE2F. */
  public void earnReputation(DevKey user, long gas, ChainId... chains) {
    var blake2f = Optional.of(Address.fromHex("%040x".formatted(9)));
    var rounds = gas / chains.length;
    var input = Bytes.fromHex("%08x".formatted(rounds) + "00".repeat(209));
    var xt = demos.newXt();
    for (var chain : chains) {
      var call = DevKey.unsigned(rollup(chain).nextNonce(user), blake2f, input, rounds + 50_000);
      xt.add(chain, user.signingKey(), call);
    }
    waitFor(submit(xt.sign()), StatusName.INCLUDED);
  }

  /**
   * Prepares calls as soon as the queue is not overloaded, which a class beside this one can cause.
   */
  PreparedXt prepare(UnsignedXt calls) {
    return console.withBackOff(() -> console.xts().prepare(calls));
  }

  SimulationReport simulate(XtRequest xt) {
    return console.withBackOff(() -> console.xts().simulate(XtSubmission.of(xt)));
  }

  OrderQuote quote(UnsignedOrder order) {
    return console.withBackOff(() -> console.relayer().quote(order));
  }

  /** Submits a new xT, which the queue must take as soon as it is not overloaded. */
  public XtId submit(XtRequest xt) {
    var response =
        queue.withTimeout(LIMIT).withBackOff(() -> queue.xts().submit(XtSubmission.of(xt)));
    assertThat(response.getStatusCode().value()).as("%s", response).isEqualTo(202);
    assertThat(response.getBody()).isEqualTo(new StatusResponse(xt.id(), QUEUED));
    return xt.id();
  }

  /** Submits a call on A and the router's {@code serve} on B, without a {@code prepare}. */
  XtId submitUnprepared(DevKey user, Address to, Bytes input) {
    var router = CallRouterContract.address(ChainSetup.ON_ROLLUPS.mailbox());
    var serve = CallRouterContract.serve(List.of(A));
    var onA = DevKey.unsigned(rollup(A).nextNonce(user), Optional.of(to), input, 500_000);
    var onB = DevKey.unsigned(rollup(B).nextNonce(user), Optional.of(router), serve, 500_000);
    return submit(
        demos.newXt().add(A, user.signingKey(), onA).add(B, user.signingKey(), onB).sign());
  }

  /** The queue reads the registry by itself, so it may be the last to learn of a new rollup. */
  public XtId submitOnceItsRollupsAreKnown(XtRequest xt) {
    var refusal =
        Await.within(LIMIT)
            .until(
                () -> Refusals.of(() -> submit(xt)),
                it -> it.isEmpty() || it.get().status() != 422);
    assertThat(refusal).isEmpty();
    return xt.id();
  }

  public XtReport report(XtId xt) {
    return queue.xts().get(xt);
  }

  /** Waits for this status or a later one, and fails if the xT ends in another way. */
  public XtReport waitFor(XtId xt, StatusName goal) {
    return queue.waitFor(xt, goal, LIMIT);
  }

  /** Waits for the xT's end, which must be a superblock that is final on L1. */
  public XtReport finalized(XtId xt) {
    return waitFor(xt, FINALIZED);
  }

  /** Waits until the report has both blocks. The queue may hear of one after its superblock. */
  public XtReport reportWithBlocks(XtId xt) {
    return Await.within(LIMIT)
        .until(() -> report(xt), it -> it.blocks() != null && it.blocks().size() == 2);
  }

  /** Waits until a settlement rollback has voided the xT's superblock. */
  public void awaitRollBackOf(XtId xt) {
    queue.events(xt).filter(it -> it.event().equals("ROLLED_BACK")).blockFirst(LIMIT);
  }

  /** Lists the names in a report's timeline. */
  public static List<String> eventsOf(XtReport report) {
    return requireNonNull(report.timeline()).stream().map(EventReport::event).toList();
  }

  /** Returns the number of the superblock that settles an xT. */
  public static long superblockOf(XtReport settled) {
    return requireNonNull(settled.superblock(), settled::toString).value();
  }

  public SlotApi slots() {
    return slots;
  }

  public SuperblockApi superblocks() {
    return superblocks;
  }

  public SuperblockReport superblock(long number) {
    return superblocks.get(Long.toString(number));
  }

  public BlockReport storedBlock(ChainId chain, long number) {
    return blocks.get(chain, Long.toString(number));
  }

  public BlockReport lastStoredBlock(ChainId chain) {
    return blocks.get(chain, "latest");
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
    devnet.close();
  }
}
