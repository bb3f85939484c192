package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import network.superblock.client.SuperblockClient;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.Relay;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.domain.terms.Setback;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.RollupNodes;
import network.superblock.relayer.keys.SigningKeys;
import network.superblock.relayer.onchain.OpenEvents;
import network.superblock.relayer.onchain.OrderScanner;
import network.superblock.relayer.onchain.Refunder;
import network.superblock.relayer.orders.Deployments;
import network.superblock.relayer.orders.OrderXts;
import network.superblock.relayer.orders.SignedOrders;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OrderHistory;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayRow;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.relayer.quotes.OrderQuotes;
import network.superblock.relayer.sponsored.SponsoredTxs;
import network.superblock.relayer.sponsored.SponsoredXts;
import network.superblock.relayer.sponsored.WalletRpc;
import network.superblock.relayer.xts.QueueClient;
import network.superblock.service.inbox.Inboxes;
import network.superblock.service.postgres.TestRepositories;
import org.springframework.dao.DataAccessResourceFailureException;
import reactor.core.publisher.Mono;

/** The relayer's parts around a real Postgres and a scripted network, with a clock of its own. */
final class TestRelayer implements AutoCloseable {

  final ScriptedNetwork network;
  final SimpleMeterRegistry meters = new SimpleMeterRegistry();

  /** The names of the methods of the relays' repository that were called. */
  final List<String> queries = new CopyOnWriteArrayList<>();

  /** These methods of that repository fail as if Postgres had no connection left. */
  volatile Predicate<String> fails = _ -> false;

  /** Whether a failing write takes effect, so that only its response is lost. */
  volatile boolean losesResponses;

  volatile Instant now;

  final RelayRepository table;
  final OnchainOrderRepository onchainOrders;
  final OrderHistory history;
  final RelayerStore store;
  final RelayView view = new RelayView();
  final RelayerLoop loop;
  final OrderScanner scanner;
  final Refunder refunder;
  final OrderQuotes quotes;
  final SignedOrders orders;
  final WalletRpc wallets;

  private final QueueClient queue;
  private final Supplier<TestRelayer> processes;

  /** The calls that have started, and have not given the loop their result yet. */
  private final Queue<Thread> calls = new ConcurrentLinkedQueue<>();

  TestRelayer(TestRepositories database, int keyCount, SponsorProperties sponsoring) {
    this(emptied(database), keyCount, sponsoring, new ScriptedNetwork(), Samples.NOW);
  }

  private TestRelayer(
      TestRepositories database,
      int keyCount,
      SponsorProperties sponsoring,
      ScriptedNetwork network,
      Instant start) {
    this.network = network;
    now = start;
    processes = () -> new TestRelayer(database, keyCount, sponsoring, network, now);
    onchainOrders = database.of(OnchainOrderRepository.class);
    history = database.of(OrderHistory.class);
    table = database.of(RelayRepository.class);
    store = new RelayerStore(observed(table), onchainOrders);
    var settings =
        Samples.settings(
            network.url(),
            Map.of(),
            IntStream.rangeClosed(1, keyCount).mapToObj(Samples::key).toList());
    var terms = settings.terms(sponsoring);
    var keys =
        new SigningKeys(
            settings,
            (_, all) ->
                all.stream()
                    .map(it -> Wei.of(network.emptyOnB.contains(it) ? 7 : Long.MAX_VALUE))
                    .toList(),
            meters);
    InstantSource clock = () -> now;
    queue = new QueueClient(new SuperblockClient(network.url()));
    var nodes = new RollupNodes(settings);
    var reads = new OrderReads(settings, nodes);
    var deployments = new Deployments(settings, nodes);
    var orderXts = new OrderXts(settings, terms, deployments, keys, queue, nodes, clock);
    var sponsored =
        new SponsoredXts(sponsoring, settings, keys, queue, nodes, store, clock, meters);
    var events = new OpenEvents(settings);
    refunder = new Refunder(terms, keys, nodes, reads);
    loop =
        new RelayerLoop(
            terms,
            store,
            view,
            new RelayCalls(store, queue, keys, nodes, orderXts, events, sponsored),
            refunder,
            keys,
            new RelayerMeters(terms, meters),
            clock,
            new Inboxes(
                clock,
                meters,
                (_, failure) ->
                    Thread.currentThread()
                        .getThreadGroup()
                        .uncaughtException(Thread.currentThread(), failure)),
            call -> calls.add(Thread.startVirtualThread(call)));
    scanner = new OrderScanner(events, reads, store, loop, clock);
    quotes = new OrderQuotes(terms, deployments, keys, queue, nodes, reads, view, clock);
    orders = new SignedOrders(loop, orderXts, deployments, store, queue);
    var sponsoredTxs = new SponsoredTxs(sponsored, nodes, loop, view, store, queue);
    wallets = new WalletRpc(nodes, sponsoredTxs, sponsored, queue, view, keys, clock);
    terms.chains().forEach(deployments::read);
    follow(Duration.ZERO);
    network.reads.set(0);
    queries.clear();
  }

  private static TestRepositories emptied(TestRepositories database) {
    database.migrateTo("latest");
    database.execute("TRUNCATE relay, onchain_order, scanned_block, refund");
    return database;
  }

  /** Stops this process, and returns the one that starts after it. */
  TestRelayer restarted() {
    loop.close();
    return processes.get();
  }

  /** Lets time pass, and lets the relayer do all that is due. */
  void follow(Duration later) {
    now = now.plus(later);
    loop.tick();
    settle();
  }

  /** Waits until the loop has no input left, and no call is running. */
  void settle() {
    do {
      for (var call = calls.poll(); call != null; call = calls.poll()) {
        var running = call;
        assertThatCode(running::join).doesNotThrowAnyException();
      }
      loop.drain();
    } while (!calls.isEmpty());
  }

  Relay stored(Hash32 id) {
    return table.findById(id).map(RelayRow::toRelay).blockOptional().orElseThrow();
  }

  /** Has the queue report a status for a request's xT. */
  void report(Hash32 id, StatusName status) {
    report(stored(id).xt().orElseThrow().id(), status);
  }

  void report(XtId xt, StatusName status) {
    network.statuses.put(xt, status);
    loop.tell(new RelayInput.Reported(xt, status, Setback.NONE));
    settle();
  }

  @Override
  public void close() {
    loop.close();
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
