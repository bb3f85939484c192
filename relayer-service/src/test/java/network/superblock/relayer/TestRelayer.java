package network.superblock.relayer;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.superblock.api.ApiJson;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.Relay;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRow;
import network.superblock.service.postgres.TestRepositories;
import org.springframework.dao.DataAccessResourceFailureException;
import reactor.core.publisher.Mono;

/** The relayer's parts around a real Postgres and a scripted network, with a clock of its own. */
final class TestRelayer implements AutoCloseable {

  final ScriptedNetwork network;
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  /** The names of the repository's methods that were called. */
  final List<String> queries = new CopyOnWriteArrayList<>();

  /** These methods of the repository fail as if Postgres had no connection left. */
  volatile Predicate<String> fails = _ -> false;

  /** Whether a failing write takes effect, so that only its response is lost. */
  volatile boolean losesResponses;

  volatile Instant now = Samples.NOW;
  final RelayRepository table;
  final OnchainOrderRepository onchainOrders;
  final Deployments deployments;
  final OrderScanner scanner;
  final OrderFiller filler;
  final OrderRefunder refunder;
  final Outbox outbox;
  final OrderQuotes quotes;
  final OrderRelay orders;
  final WalletRpc wallets;
  final RelayFollower follower;
  private final Supplier<Outbox> outboxes;
  private final Supplier<TestRelayer> processes;

  TestRelayer(TestRepositories database, int keyCount, SponsorProperties sponsoring) {
    this(emptied(database), keyCount, sponsoring, new ScriptedNetwork());
  }

  private TestRelayer(
      TestRepositories database,
      int keyCount,
      SponsorProperties sponsoring,
      ScriptedNetwork network) {
    this.network = network;
    processes = () -> new TestRelayer(database, keyCount, sponsoring, network);
    onchainOrders = database.of(OnchainOrderRepository.class);
    table = database.of(RelayRepository.class);
    var observed = observed(table);
    var settings =
        Samples.settings(
            false,
            IntStream.rangeClosed(1, keyCount).mapToObj(Samples::key).toArray(String[]::new));
    var funds =
        new KeyFunds(
            settings,
            (_, keys) ->
                keys.stream()
                    .map(it -> Wei.of(network.emptyOnB.contains(it) ? 7 : Long.MAX_VALUE))
                    .toList(),
            meters);
    var keys = new KeyPool(settings, funds);
    var client = new SuperblockClient(network.url());
    var nodes = new RollupNodes(settings, client);
    InstantSource clock = () -> now;
    outboxes = () -> new Outbox(observed, keys, client, ApiJson.MAPPER, clock, meters);
    outbox = outboxes.get();
    var reads = new OrderReads(settings, nodes);
    deployments = new Deployments(settings, client);
    quotes = new OrderQuotes(settings, deployments, funds, client, reads, clock);
    orders =
        new OrderRelay(
            settings,
            deployments,
            keys,
            funds,
            outbox,
            observed,
            nodes,
            client,
            ApiJson.MAPPER,
            clock);
    var sponsor =
        new Sponsor(sponsoring, settings, keys, funds, outbox, nodes, client, clock, meters);
    var sponsoredTxs = new SponsoredTxRelay(sponsor, nodes, outbox, observed, client, clock);
    wallets = new WalletRpc(nodes, sponsor, sponsoredTxs);
    var escrowed = new EscrowedOrders(onchainOrders, observed, reads, clock, meters);
    scanner = new OrderScanner(settings, reads, onchainOrders, clock);
    filler = new OrderFiller(settings, escrowed, orders, outbox);
    refunder = new OrderRefunder(settings, escrowed, keys, outbox, nodes, reads, clock, meters);
    follower =
        new RelayFollower(
            settings,
            outbox,
            observed,
            orders,
            sponsoredTxs,
            nodes,
            funds,
            deployments,
            scanner,
            filler,
            refunder,
            clock);
    outbox.reload();
    settings.chains().forEach(chain -> deployments.read(new ChainId(chain)));
    network.reads.set(0);
    queries.clear();
  }

  private static TestRepositories emptied(TestRepositories database) {
    database.migrateTo("latest");
    database.execute("DELETE FROM relay; DELETE FROM onchain_order; DELETE FROM scanned_block");
    return database;
  }

  /** Returns the process that starts after a crash of this one. */
  TestRelayer restarted() {
    var next = processes.get();
    next.now = now;
    return next;
  }

  /** Lets time pass, and runs one round of the follower's polls. */
  void follow(Duration later) {
    now = now.plus(later);
    follower.followXts().block();
    follower.followWaiting(Samples.A).block();
  }

  /** Returns the outbox that a new process would load. */
  Outbox restartedOutbox() {
    var restarted = outboxes.get();
    restarted.reload();
    return restarted;
  }

  Relay stored(Hash32 id) {
    return table.findById(id).map(RelayRow::toRelay).blockOptional().orElseThrow();
  }

  /** Has the queue report a status for a request's xT, and lets the follower see it. */
  void report(Hash32 id, StatusName status) {
    network.statuses.put(stored(id).xt().orElseThrow().id(), status);
    follower.followXts().block();
  }

  @Override
  public void close() {
    network.close();
  }

  private RelayRepository observed(RelayRepository real) {
    return (RelayRepository)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {RelayRepository.class},
            (_, method, arguments) -> {
              queries.add(method.getName());
              var result = method.invoke(real, arguments);
              if (!fails.test(method.getName())) {
                return result;
              }
              if (losesResponses) {
                ((Mono<?>) result).block();
              }
              throw new DataAccessResourceFailureException("no connection");
            });
  }
}
