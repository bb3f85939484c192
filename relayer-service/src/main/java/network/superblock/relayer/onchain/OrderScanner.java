package network.superblock.relayer.onchain;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.contracts.OrdersContract;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.RelayerLoop;
import network.superblock.relayer.domain.escrow.EscrowEvent;
import network.superblock.relayer.domain.escrow.EscrowEvent.Escrow;
import network.superblock.relayer.domain.escrow.EscrowInput;
import network.superblock.relayer.domain.escrow.LogCursor;
import network.superblock.relayer.domain.escrow.LogSearch;
import network.superblock.relayer.domain.relay.RelayInput;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.OrderReads.OrderLog;
import network.superblock.relayer.postgres.OnchainOrderRepository.Closing;
import network.superblock.relayer.postgres.RelayerStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs each rollup's {@link LogSearch}, and tells the domain which orders its blocks open and
 * close. Methods block, and one thread at a time may scan a rollup.
 */
@Component
public final class OrderScanner {

  /** How many blocks without orders a restart may have to search again. */
  private static final int STORE_INTERVAL = 64;

  private static final Duration BUSY_POLL = Duration.ofMillis(250);
  private static final Duration IDLE_POLL = Duration.ofSeconds(2);

  /** How long after a sign of an order the rollups are polled quickly. */
  private static final Duration BUSY_FOR = Duration.ofMinutes(2);

  private static final Logger log = LoggerFactory.getLogger(OrderScanner.class);

  private final Map<ChainId, Scan> scans = new ConcurrentHashMap<>();
  private final OpenEvents events;
  private final OrderReads reads;
  private final RelayerStore store;
  private final RelayerLoop loop;
  private final InstantSource clock;
  private volatile Instant busyUntil = Instant.MIN;

  public OrderScanner(
      OpenEvents events,
      OrderReads reads,
      RelayerStore store,
      RelayerLoop loop,
      InstantSource clock) {
    this.events = events;
    this.reads = reads;
    this.store = store;
    this.loop = loop;
    this.clock = clock;
  }

  /** Polls quickly for a while, because somebody has quoted an order or asks for a new one. */
  public void expectOrders() {
    busyUntil = clock.instant().plus(BUSY_FOR);
  }

  /** Searches a rollup's new blocks, and returns the pause until the next search. */
  public Mono<?> scanAndPause(ChainId chain) {
    scan(chain);
    return Flux.interval(BUSY_POLL)
        .takeUntil(_ -> clock.instant().isBefore(busyUntil))
        .take(IDLE_POLL.dividedBy(BUSY_POLL))
        .then();
  }

  /** Searches a rollup's new blocks. */
  public void scan(ChainId chain) {
    var head = reads.head(chain);
    loop.tell(new RelayInput.BaseFeeRead(chain, head.baseFee()));
    if (!scans.containsKey(chain)) {
      scans.put(chain, new Scan(chain, new LogSearch(store.cursorOf(chain), head.height())));
    }
    requireNonNull(scans.get(chain)).upTo(head);
  }

  /** The search of one rollup. All orders up to its cursor are stored. */
  private final class Scan {

    private final ChainId chain;
    private final LogSearch search;
    private long storedHeight;

    Scan(ChainId chain, LogSearch search) {
      this.chain = chain;
      this.search = search;
    }

    void upTo(OrderReads.Header head) {
      while (true) {
        switch (search.next(head.block())) {
          case LogSearch.Done _ -> {
            return;
          }
          case LogSearch.Rewind(var height) -> rewind(height);
          case LogSearch.Read read -> read(read, head);
          case LogSearch.Probe probe -> probe(probe);
        }
      }
    }

    private void rewind(long height) {
      log.info("searching rollup {} for orders after block {}", chain, height);
      // Store the cursor first: a restart repeats the rewind, but would not find forgotten orders.
      storeCursor();
      loop.apply(
          chain,
          () -> new EscrowInput.Rewound(height, store.refundedAfter(chain, height)),
          () -> {});
      search.rewound();
    }

    private void read(LogSearch.Read read, OrderReads.Header head) {
      OrderReads.Header last;
      List<OrderLog> logs;
      try {
        last = read.last() == head.height() ? head : reads.headerAt(chain, read.last());
        if (read.after().filter(it -> !isAncestor(it, last)).isPresent()) {
          search.forked();
          return;
        }
        logs =
            read.isByHash()
                ? reads.logsIn(chain, last.block())
                : reads.logsIn(chain, read.first(), read.last());
      } catch (JsonRpcException e) {
        if (search.refused(read, e.isTemporary())) {
          return;
        }
        throw e;
      }
      var hasNews = !logs.isEmpty() && report(logs);
      search.advanced(last.block());
      if (hasNews || last.height() - storedHeight >= STORE_INTERVAL) {
        storeCursor();
      }
    }

    private boolean isAncestor(BlockRef block, OrderReads.Header of) {
      var height = block.number().value();
      return of.height() == height + 1
          ? of.parent().equals(block.hash())
          : reads.headerAt(chain, height).block().equals(block);
    }

    private void probe(LogSearch.Probe probe) {
      var isServed = reads.hasLogsOf(chain, probe.height());
      search
          .probed(probe, isServed)
          .ifPresent(it ->
              log.warn(
                  "the node of rollup {} has no logs of the blocks {} to {}, so the relayer misses their orders",
                  chain,
                  it.first(),
                  it.last()));
      if (probe.isHead() && !isServed) {
        throw JsonRpcException.refused("the node serves no logs");
      }
    }

    /** Passes on the events of some blocks. Returns false if none is about an on-chain order. */
    private boolean report(List<OrderLog> logs) {
      var opens = withTopic(OrdersContract.Open.TOPIC, logs);
      var closed = new ArrayList<EscrowInput.Closed>();
      var closings = new ArrayList<Closing>();
      for (var it : withTopic(OrdersContract.Refunded.TOPIC, logs)) {
        var refund = OrdersContract.Refunded.of(it.log());
        closed.add(closedAs(Escrow.REFUNDED, refund.orderId(), it));
        closings.add(
            new Closing(refund.orderId(), it.transaction(), refund.amount(), refund.fee()));
      }
      for (var it : othersFillsIn(logs, opens)) {
        var id = it.log().topics().get(2);
        closed.add(closedAs(Escrow.FILLED, id, it));
        closings.add(new Closing(id, it.transaction(), null, null));
      }
      if (opens.isEmpty() && closed.isEmpty()) {
        return false;
      }
      expectOrders();
      loop.apply(
          chain,
          () -> new EscrowInput.BlocksRead(opened(opens), closed),
          () -> store.describe(closings));
      return true;
    }

    private List<EscrowInput.Opened> opened(List<OrderLog> opens) {
      var filled = store.filledAmong(opens.stream().map(it -> it.log().topics().get(1)).toList());
      return opens.stream()
          .map(it -> {
            var deposit = events.depositOf(chain, it);
            return new EscrowInput.Opened(
                deposit,
                it.transaction(),
                it.log().data(),
                events.defectOf(it.log()),
                filled.contains(deposit.id()));
          })
          .toList();
    }

    /**
     * Finds the fills that the relayer does not know yet. A signed order can imitate their event.
     */
    private List<OrderLog> othersFillsIn(List<OrderLog> logs, List<OrderLog> opens) {
      var executed = withTopic(OrdersContract.EXECUTED_TOPIC, logs);
      var unfilled =
          new HashSet<>(
              store.unfilledAmong(executed.stream().map(it -> it.log().topics().get(2)).toList()));
      opens.forEach(it -> unfilled.add(it.log().topics().get(1)));
      return executed.stream()
          .filter(it -> unfilled.contains(it.log().topics().get(2)))
          .filter(it ->
              reads.escrowOf(chain, it.log().contract(), it.log().topics().get(2)) == Escrow.FILLED)
          .toList();
    }

    private void storeCursor() {
      store.storeCursor(chain, search.cursor());
      storedHeight = search.cursor().map(LogCursor::height).orElse(0L);
    }
  }

  private static EscrowInput.Closed closedAs(Escrow status, Hash32 id, OrderLog by) {
    return new EscrowInput.Closed(id, new EscrowEvent.Observed(status, by.height()));
  }

  private static List<OrderLog> withTopic(Hash32 topic, List<OrderLog> logs) {
    return logs.stream().filter(it -> it.log().topics().getFirst().equals(topic)).toList();
  }
}
