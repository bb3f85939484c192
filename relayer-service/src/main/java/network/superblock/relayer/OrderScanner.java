package network.superblock.relayer;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.jsonrpc.JsonRpcException;
import network.superblock.relayer.domain.LogCursor;
import network.superblock.relayer.jsonrpc.OrderReads;
import network.superblock.relayer.jsonrpc.OrderReads.Header;
import network.superblock.relayer.jsonrpc.OrderReads.OpenLog;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OnchainOrderRepository.ScannedBlock;
import network.superblock.service.postgres.JsonRows;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import reactor.core.publisher.Mono;

/**
 * Stores the orders that the rollups' {@code Open} events announce, and forgets those that a reorg
 * has removed. Methods block, and one thread at a time may scan a rollup.
 */
@Component
final class OrderScanner {

  /** The most blocks that a sequencer searches in one call. A new relayer looks back as far. */
  static final int MAX_RANGE = 10_000;

  /**
   * The latest blocks are searched one by one, by their hashes. A client that lags behind would
   * return too few logs for a range, but a sequencer does not use one that lags by more than this.
   */
  private static final int RECENT = 8;

  /** How many blocks without orders a restart may have to search again. */
  private static final int STORE_INTERVAL = 64;

  /** The most open orders that the relayer keeps for a rollup. */
  private static final int MAX_OPEN = 100_000;

  private static final Logger log = LoggerFactory.getLogger(OrderScanner.class);

  private final Map<ChainId, Scan> scans = new ConcurrentHashMap<>();

  private final RelayerProperties settings;
  private final OpenEvents events;
  private final OrderReads reads;
  private final OnchainOrderRepository table;
  private final InstantSource clock;

  OrderScanner(
      RelayerProperties settings,
      OrderReads reads,
      OnchainOrderRepository table,
      InstantSource clock) {
    this.settings = settings;
    this.events = new OpenEvents(settings);
    this.reads = reads;
    this.table = table;
    this.clock = clock;
  }

  /** Searches a rollup's new blocks. Returns early, and true, once it has stored an order. */
  boolean scan(ChainId chain) {
    var head = reads.head(chain);
    if (!scans.containsKey(chain)) {
      scans.put(chain, new Scan(chain, head));
    }
    return scans.get(chain).upTo(head);
  }

  /** Deletes the orders that closed before a time, and the open ones beyond the limit. */
  void prune(Instant before) {
    Mono.defer(() -> table.prune(before)).repeat().takeUntil(count -> count == 0).blockLast();
    for (var chain : settings.chains()) {
      long dropped = table.keepOpen(new ChainId(chain), MAX_OPEN).blockOptional().orElse(0L);
      if (dropped > 0) {
        log.warn("rollup {} has too many open orders, so the relayer drops {}", chain, dropped);
      }
    }
  }

  /** The search of one rollup. All orders up to its cursor are stored. */
  private final class Scan {

    private final ChainId chain;
    private LogCursor cursor;
    private long storedHeight;
    private long range = MAX_RANGE;

    Scan(ChainId chain, Header head) {
      this.chain = chain;
      var stored = table.scannedBlocks(chain).map(ScannedBlock::toBlock).toStream().toList();
      this.cursor = stored.isEmpty() ? before(head.height()) : new LogCursor(stored);
      // The last process may have seen blocks beyond its stored cursor, which may be replaced by
      // now.
      goBackTo(cursor);
    }

    boolean upTo(Header head) {
      while (!cursor.last().equals(head.block())) {
        var isFarBehind = head.height() - cursor.height() > RECENT;
        var height =
            isFarBehind
                ? Math.min(cursor.height() + range, head.height() - RECENT)
                : cursor.height() + 1;
        var next = height >= head.height() ? Optional.of(head) : reads.headerAt(chain, height);
        if (next.isEmpty()) {
          return false;
        }
        if (!followsCursor(next.get())) {
          rewind(head);
          return false;
        }
        var logs = isFarBehind ? openedUpTo(height) : reads.openedIn(chain, next.get().block());
        if (advance(next.get().block(), logs)) {
          return true;
        }
      }
      return false;
    }

    private boolean followsCursor(Header next) {
      return next.height() == cursor.height() + 1
          ? next.parent().equals(cursor.last().hash())
          : next.height() > cursor.height() && isInChain(cursor.last());
    }

    /** Searches a range. After a failure, such as too large a response, the next one is shorter. */
    private List<OpenLog> openedUpTo(long height) {
      try {
        var logs = reads.openedIn(chain, cursor.height() + 1, height);
        range = Math.min(MAX_RANGE, 2 * range);
        return logs;
      } catch (JsonRpcException e) {
        range = Math.max(1, (height - cursor.height()) / 4);
        throw e;
      }
    }

    private boolean advance(BlockRef block, List<OpenLog> logs) {
      var now = clock.instant();
      var rows = logs.stream().flatMap(it -> events.rowOf(chain, it, now).stream()).toList();
      new JsonRows(rows).ifAny(it -> table.insert(it, now)).blockLast();
      cursor = cursor.advance(block);
      if (!rows.isEmpty() || cursor.height() - storedHeight >= STORE_INTERVAL) {
        storeCursor();
      }
      return !rows.isEmpty();
    }

    private void rewind(Header head) {
      var oldest = Math.min(cursor.blocks().getFirst().number().value(), head.height());
      var common = cursor.rewind(this::isInChain).orElseGet(() -> before(oldest));
      if (!common.equals(cursor)) {
        log.info("rollup {} has had a reorg; searching again from block {}", chain, common.last());
        goBackTo(common);
      }
    }

    private void goBackTo(LogCursor common) {
      // Store the cursor first: a restart repeats the rewind, but would not find forgotten orders.
      table.storeScannedBlocks(chain, JsonRows.of(common.blocks(), ScannedBlock::of)).block();
      table.rewind(chain, common.height(), clock.instant()).block();
      cursor = common;
      storedHeight = common.height();
    }

    private void storeCursor() {
      table.storeScannedBlocks(chain, JsonRows.of(cursor.blocks(), ScannedBlock::of)).block();
      storedHeight = cursor.height();
    }

    private LogCursor before(long height) {
      var start = reads.headerAt(chain, Math.max(0, height - MAX_RANGE)).orElseThrow();
      return new LogCursor(List.of(start.block()));
    }

    private boolean isInChain(BlockRef block) {
      return reads
          .headerAt(chain, block.number().value())
          .filter(it -> it.block().equals(block))
          .isPresent();
    }
  }
}
