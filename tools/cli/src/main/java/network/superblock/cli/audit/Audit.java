package network.superblock.cli.audit;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import network.superblock.cli.audit.domain.Auditor;
import network.superblock.cli.audit.domain.Auditor.NodeReadException;
import network.superblock.cli.audit.domain.Observation;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.cli.audit.domain.Observation.Level;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;

/**
 * Reads L1 and the rollups in rounds and passes the data to the {@link Auditor}. Each node gets a
 * time slice, so a slow node cannot starve the others. Not thread-safe.
 */
final class Audit {

  private static final Duration ROUND = Duration.ofSeconds(10);
  private static final Duration TIME_SLICE = Duration.ofSeconds(1);

  /** The audit pauses reading L1 once one rollup has this many settled blocks still to check. */
  private static final int BACKLOG = 1_000;

  /**
   * The audit's results after one pass over L1 and the rollups.
   *
   * @param isReading true if the pass ran out of time before it had read all logs
   * @param progress how far each node has been read
   */
  record Report(
      List<Observation> observations, long checkedHeads, boolean isReading, String progress) {

    public long count(Level level) {
      return observations.stream().filter(each -> each.kind().level() == level).count();
    }
  }

  private final UntrustedNode l1Node;
  private final Address settlement;
  private final long fromL1Block;
  private final Duration lagTimeout;
  private final List<Address> tokens;
  private final List<UntrustedNode> unidentified = new ArrayList<>();
  private final SortedMap<ChainId, UntrustedNode> nodes = new TreeMap<>();
  private final SortedMap<ChainId, RollupReader> readers = new TreeMap<>();

  /** The failures to read from L1 or a rollup's node during the current audit pass. */
  private final List<Observation> unread = new ArrayList<>();

  private Auditor auditor;
  private SettlementReader l1;
  private BookChecks books;

  /**
   * Creates an audit without contacting any node.
   *
   * @param fromL1Block the first L1 block whose settled heads are checked
   * @param lagTimeout how long a rollup may omit an xT that its partner has executed
   * @param tokens the tokens whose bridge balances are compared; empty for all
   */
  Audit(
      URI l1,
      Address settlement,
      long fromL1Block,
      List<URI> rollups,
      Duration lagTimeout,
      List<Address> tokens) {
    this.l1Node = new UntrustedNode("L1's node", l1);
    this.settlement = settlement;
    this.fromL1Block = fromL1Block;
    this.lagTimeout = lagTimeout;
    this.tokens = tokens;
    start();
    for (var url : rollups) {
      var name =
          "The node of --rollup number %d (%s)".formatted(unidentified.size() + 1, url.getHost());
      unidentified.add(new UntrustedNode(name, url));
    }
  }

  private void start() {
    auditor = new Auditor(lagTimeout);
    nodes.keySet().forEach(auditor::hasNode);
    l1 = new SettlementReader(l1Node, settlement, fromL1Block, auditor);
    books = new BookChecks(auditor, tokens);
    readers.clear();
  }

  /**
   * Runs one audit pass, which reads L1 and the rollups for up to about 20 s, or longer if a node
   * is slow. Read failures are reported in the result, not thrown.
   */
  Report round() {
    unread.clear();
    // The audit skips a rollup's settled blocks while that rollup's node has never responded. So
    // when such a node first responds, restart the audit from the beginning.
    if (unidentified.removeIf(node -> attempt(() -> name(node)))) {
      start();
    }
    var isL1Up = attempt(l1::selectTarget);
    var working = new TreeMap<ChainId, RollupReader>();
    for (var chain : nodes.keySet()) {
      attempt(() -> {
        var reader = readerOf(chain);
        reader.selectTarget(l1.rollups().keySet(), nodes.keySet());
        working.put(chain, reader);
      });
    }
    var isReading = read(isL1Up, working);

    attempt(l1::verify);
    var tips = new TreeMap<ChainId, Instant>();
    working.forEach((chain, reader) -> {
      if (reader.isCaughtUp()) {
        attempt(() -> tips.put(chain, reader.verify()));
      }
    });
    var progress =
        Stream.concat(
                Stream.of(l1.progress()), readers.values().stream().map(RollupReader::progress))
            .collect(joining(", "));
    var audited = auditor.report(ThisMachine.now(), l1.finalizedTime(), tips, times());
    working.keySet().retainAll(tips.keySet());
    isReading |= books.round(working, times(), ThisMachine.now().plus(ROUND));
    if (isReading) {
      unread.add(new Observation(Kind.UNREAD, "The audit is still reading."));
    }
    var found = new ArrayList<>(unread);
    found.addAll(audited);
    found.addAll(books.observations());
    found.sort(Comparator.comparing(Observation::kind));
    return new Report(found, auditor.checkedHeads(), isReading, progress);
  }

  private void name(UntrustedNode node) {
    var chain = node.chain();
    if (nodes.putIfAbsent(chain, node) != null) {
      throw node.unread(
          "serves chain %s, like another --rollup. Give one for each rollup.".formatted(chain));
    }
  }

  private RollupReader readerOf(ChainId chain) {
    var node = requireNonNull(nodes.get(chain));
    var rollup = l1.rollups().get(chain);
    if (rollup == null) {
      throw node.unread(
          "serves chain %s, which the audit has not found in the registry.".formatted(chain));
    }
    return readers.computeIfAbsent(chain, _ -> new RollupReader(node, rollup, auditor));
  }

  /**
   * Reads the logs of L1 and the rollups in timestamp order, so that few need buffering.
   *
   * @return whether there is more to read
   */
  private boolean read(boolean isL1Up, SortedMap<ChainId, RollupReader> working) {
    var end = ThisMachine.now().plus(ROUND);
    var readsL1 = isL1Up;
    while (ThisMachine.now().isBefore(end)) {
      readsL1 = readsL1 && !l1.isCaughtUp();
      var open = new TreeSet<>(working.keySet());
      open.removeIf(chain -> requireNonNull(working.get(chain)).isCaughtUp());
      if (!readsL1 && open.isEmpty()) {
        return false;
      }
      if (readsL1) {
        readsL1 =
            runTimeSlice(
                l1::step, () -> !l1.isCaughtUp() && open.stream().noneMatch(this::hasBacklog));
      }
      var waitsForL1 = readsL1;
      for (var chain : open) {
        var reader = requireNonNull(working.get(chain));
        BooleanSupplier isDue =
            () ->
                !reader.isCaughtUp()
                    && (!waitsForL1 || reader.isBehind(l1.time()) || hasBacklog(chain));
        if (!runTimeSlice(reader::step, isDue)) {
          working.remove(chain);
        }
      }
    }
    return true;
  }

  private boolean hasBacklog(ChainId chain) {
    return auditor.waitingHeads(chain) >= BACKLOG;
  }

  /**
   * Lets the audit read from one node for at most one time slice. Returns false if a read failed.
   */
  private boolean runTimeSlice(Runnable step, BooleanSupplier isDue) {
    var end = ThisMachine.now().plus(TIME_SLICE);
    return attempt(() -> {
      while (isDue.getAsBoolean() && ThisMachine.now().isBefore(end)) {
        step.run();
      }
    });
  }

  private Auditor.BlockTimes times() {
    var known = new HashMap<Map.Entry<ChainId, Long>, Instant>();
    return (chain, block) ->
        known.computeIfAbsent(
            Map.entry(chain, block), _ -> requireNonNull(readers.get(chain)).timeOf(block));
  }

  private boolean attempt(Runnable work) {
    try {
      work.run();
      return true;
    } catch (NodeReadException e) {
      unread.add(new Observation(Kind.UNREAD, String.valueOf(e.getMessage())));
      return false;
    }
  }
}
