package network.superblock.market;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import network.superblock.api.ApiLimits;
import network.superblock.api.xt.EventReport;
import network.superblock.api.xt.LegReport;
import network.superblock.api.xt.XtReport;
import network.superblock.api.xt.XtSubmission;
import network.superblock.client.ApiException;
import network.superblock.client.XtApi;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.transaction.SignedTransaction;
import network.superblock.market.BookedXt.Leg;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.queue.StatusName;

/** Records each xT before it is sent, and later reads its outcome from the queue and rollups. */
final class Bookkeeper {

  private static final int PAGE = 500;

  private final XtApi queue;
  private final Map<ChainId, TokenHistory> histories;
  private final Map<XtId, XtRequest> signed = new ConcurrentHashMap<>();
  private final Set<XtId> relayed = ConcurrentHashMap.newKeySet();
  private final Set<Address> orderers = ConcurrentHashMap.newKeySet();
  private final Set<Hash32> sponsoredTxs = ConcurrentHashMap.newKeySet();

  /** Caches the reports of finalized xTs, to avoid thousands of repeated requests in a long run. */
  private final Map<XtId, XtReport> finalized = new ConcurrentHashMap<>();

  Bookkeeper(XtApi queue, Map<ChainId, TokenHistory> histories) {
    this.queue = queue;
    this.histories = new TreeMap<>(histories);
  }

  XtRequest signed(XtRequest xt) {
    signed.put(xt.id(), xt);
    return xt;
  }

  XtRequest requestOf(XtId signedXt) {
    return requireNonNull(signed.get(signedXt));
  }

  /**
   * Registers a user who posts orders, so that the accounting also finds xTs that the relayer
   * signed for this user but never reported.
   */
  void ordered(Address user) {
    orderers.add(user);
  }

  SignedTransaction sponsoredTx(SignedTransaction userTx) {
    sponsoredTxs.add(userTx.hash());
    return userTx;
  }

  void relayed(XtId xt) {
    relayed.add(xt);
  }

  Books read(List<Trade> trades, Optional<ReserveBooks> reserves, EscrowBooks escrows) {
    // Under overload the queue refuses most signed xTs, so find the known ones in batches first.
    var reports =
        allIds().stream()
            .gather(Gatherers.windowFixed(ApiLimits.STATUSES))
            .flatMap(ids -> queue.statuses(ids).stream())
            .flatMap(known -> reportOf(known.xtId()).stream())
            .sorted(Comparator.comparing(XtReport::queuedAt))
            .toList();
    var unclaimed = new LinkedHashMap<Hash32, Leg>();
    var snapshots = new TreeMap<ChainId, TokenHistory.Snapshot>();
    histories.forEach((chain, history) -> {
      var now = history.read();
      now.runs().forEach((hash, runs) -> unclaimed.put(hash, new Leg(chain, hash, Map.of(), runs)));
      snapshots.put(chain, now);
    });
    var a = snapshots.firstEntry().getValue();
    var b = snapshots.lastEntry().getValue();
    var backing = new TreeMap<ChainId, Books.Backing>();
    backing.put(snapshots.firstKey(), new Books.Backing(a.held(), a.locked(), b.wrapped()));
    backing.put(snapshots.lastKey(), new Books.Backing(b.held(), b.locked(), a.wrapped()));
    var xts = new ArrayList<BookedXt>();
    for (var report : reports) {
      xts.add(book(report, unclaimed));
    }
    return new Books(xts, trades, List.copyOf(unclaimed.values()), backing, reserves, escrows);
  }

  private SortedSet<XtId> allIds() {
    var ids = new TreeSet<>(signed.keySet());
    ids.addAll(relayed);
    sponsoredTxs.forEach(
        hash -> queue.withHash(hash, null).items().forEach(xt -> ids.add(xt.xtId())));
    for (var user : orderers) {
      String cursor = null;
      do {
        var page = queue.ofAccount(user, PAGE, cursor);
        page.items().forEach(xt -> ids.add(xt.xtId()));
        cursor = page.next();
      } while (cursor != null);
    }
    return ids;
  }

  /** Returns the queue's report of an xT, or empty if the queue does not know the xT. */
  private Optional<XtReport> reportOf(XtId id) {
    try {
      var report = Objects.requireNonNullElseGet(finalized.get(id), () -> queue.get(id));
      if (report.status() == StatusName.FINALIZED) {
        finalized.put(id, report);
      }
      return Optional.of(report);
    } catch (ApiException.Refused e) {
      if (e.is("not-found")) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Matches an xT's legs with the bridge transactions that the rollups executed.
   *
   * @param unclaimed the bridge transactions not yet matched with any xT; matches are removed
   */
  private BookedXt book(XtReport report, Map<Hash32, Leg> unclaimed) {
    var commit =
        requireNonNull(report.timeline()).stream()
            .filter(it -> it.status().wasCommitted())
            .findFirst();
    var results = commit.map(EventReport::results).orElse(List.of());
    var legs = new ArrayList<Leg>();
    for (var leg : legsOf(report)) {
      var history = histories.get(leg.chainId());
      // A leg on a third rollup moves none of the market's tokens.
      if (history == null) {
        continue;
      }
      var hash = Keccak256.hash(leg.rawTransactions().getLast());
      var runs = Optional.ofNullable(unclaimed.remove(hash)).map(Leg::runs).orElse(List.of());
      var promised = history.paidOut(logsOf(hash, results));
      legs.add(new Leg(leg.chainId(), hash, promised, runs));
    }
    return new BookedXt(
        report.xtId(),
        report.status(),
        commit.map(EventReport::at),
        Optional.ofNullable(report.reason()),
        legs);
  }

  private List<XtSubmission.SubmittedLeg> legsOf(XtReport report) {
    var own = signed.get(report.xtId());
    if (own != null) {
      return XtSubmission.of(own).transactions();
    }
    return report.status().wasCommitted() ? requireNonNull(report.transactions()) : List.of();
  }

  private static List<ContractLog> logsOf(Hash32 transaction, List<LegReport> results) {
    return results.stream()
        .flatMap(leg -> leg.transactions().stream())
        .filter(it -> it.hash().equals(transaction) && !it.logsCut())
        .flatMap(it -> it.logs().stream())
        .map(log -> new ContractLog(log.address(), log.topics(), log.data()))
        .toList();
  }
}
