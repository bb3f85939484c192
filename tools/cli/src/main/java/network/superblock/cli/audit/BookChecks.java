package network.superblock.cli.audit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.cli.audit.domain.Auditor;
import network.superblock.cli.audit.domain.Auditor.NodeReadException;
import network.superblock.cli.audit.domain.Observation;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.cli.clock.ThisMachine;
import network.superblock.cli.command.BridgeBooks;
import network.superblock.cli.command.RollupBridges;
import network.superblock.contracts.AppContracts;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.settlement.ChainPair;

/**
 * Checks that the tokens locked in one rollup's bridge equal the wrapped tokens minted for them on
 * the other rollup. Each version of the bridge backs only its own wrappers, so each is compared
 * alone. Not thread-safe.
 */
final class BookChecks {

  /**
   * The minimum interval between two checks of a rollup pair's bridge balances, which are costly.
   */
  private static final Duration PAUSE = Duration.ofSeconds(30);

  /** The most tokens that an audit reports per rollup pair, direction and kind of finding. */
  private static final int MAX_LINES = 20;

  private static final String NARROW = "Name the tokens that matter with --token.";
  private static final Result NEVER = new Result(Instant.MIN, List.of());

  private record Result(Instant due, List<Observation> observations) {}

  private record Side(ChainId chain, BridgeBooks read) {}

  private final Auditor auditor;
  private final List<Address> only;
  private final SortedMap<ChainPair, Result> results = new TreeMap<>();

  /** Creates the audit's checks of bridge balances for the given tokens, or for all if none. */
  BookChecks(Auditor auditor, List<Address> only) {
    this.auditor = auditor;
    this.only = only;
  }

  /**
   * Compares locked tokens with wrapped supply for each rollup pair that is due for this check,
   * most overdue first.
   *
   * @param readers the rollups whose mailbox logs were just read completely and verified
   * @param end the time after which no more pairs are checked
   * @return true if some pair has never been checked
   */
  boolean round(SortedMap<ChainId, RollupReader> readers, Auditor.BlockTimes times, Instant end) {
    var pairs =
        readers.keySet().stream()
            .flatMap(one -> readers.headMap(one).keySet().stream().map(it -> ChainPair.of(it, one)))
            .sorted(Comparator.comparing(pair -> last(pair).due()))
            .toList();
    for (var pair : pairs) {
      var now = ThisMachine.now();
      if (now.isBefore(end) && !now.isBefore(last(pair).due())) {
        try {
          results.put(pair, new Result(now.plus(PAUSE), check(pair, readers, times)));
        } catch (NodeReadException e) {
          var found = knownDeficits(pair);
          found.add(new Observation(Kind.UNREAD, String.valueOf(e.getMessage())));
          results.put(pair, new Result(now, found));
        }
      }
    }
    return !results.keySet().containsAll(pairs);
  }

  /**
   * Returns the latest bridge balance findings for all rollup pairs. A collateral deficit stays
   * listed while the balances cannot be read.
   */
  List<Observation> observations() {
    return results.values().stream().flatMap(it -> it.observations().stream()).distinct().toList();
  }

  private Result last(ChainPair pair) {
    return results.getOrDefault(pair, NEVER);
  }

  private List<Observation> knownDeficits(ChainPair pair) {
    var deficits = new ArrayList<>(last(pair).observations());
    deficits.removeIf(each -> each.kind() != Kind.DEFICIT);
    return deficits;
  }

  private List<Observation> check(
      ChainPair pair, SortedMap<ChainId, RollupReader> readers, Auditor.BlockTimes times) {
    var tips = new TreeMap<ChainId, Long>();
    readers.forEach((chain, reader) -> tips.put(chain, reader.read()));
    var comparable = auditor.comparableBlocks(pair, tips, times);
    var blocks = comparable.orElse(tips);
    var found = new ArrayList<Observation>();
    var isComplete = true;
    for (var version : requireNonNull(readers.get(pair.first())).versions()) {
      var one = side(version, pair.first(), pair.second(), readers, blocks);
      var other = side(version, pair.second(), pair.first(), readers, blocks);
      found.addAll(compare(version, one, other));
      found.addAll(compare(version, other, one));
      isComplete &= one.read().isComplete() && other.read().isComplete();
    }
    if (comparable.isEmpty()) {
      found.replaceAll(it ->
          new Observation(Kind.BEHIND, it.text() + " An xT that is under way may change that."));
      found.addAll(knownDeficits(pair));
    }
    if (!isComplete) {
      found.add(
          new Observation(
              Kind.UNCHECKED_TOKENS,
              "Rollups %s and %s share more tokens than the audit reads. %s"
                  .formatted(pair.first(), pair.second(), NARROW)));
    }
    return found;
  }

  private Side side(
      AppContracts version,
      ChainId chain,
      ChainId peer,
      SortedMap<ChainId, RollupReader> readers,
      SortedMap<ChainId, Long> blocks) {
    var read =
        requireNonNull(readers.get(chain))
            .books(version, peer, requireNonNull(blocks.get(chain)), only);
    for (var book : read.books()) {
      if (book.isWrapper() && only.contains(book.token())) {
        throw new NodeReadException(
            "%s is a wrapper. Give --token %s instead.".formatted(book.token(), book.homeToken()));
      }
    }
    return new Side(chain, read);
  }

  /**
   * Reports each token whose locked amount on its home rollup differs from its wrapped supply on
   * the other rollup.
   */
  private static List<Observation> compare(AppContracts version, Side home, Side away) {
    var towards = away.chain() + RollupBridges.inVersion(version);
    var deficits = home.read().deficitsTowards(away.read());
    var found = new ArrayList<Observation>();
    for (var kind : List.of(Kind.DEFICIT, Kind.SURPLUS)) {
      var count = 0;
      for (var entry : deficits.entrySet()) {
        var token = entry.getKey();
        var deficit = entry.getValue();
        var size = kind == Kind.DEFICIT ? deficit : deficit.negate();
        if (size.signum() > 0 && ++count <= MAX_LINES) {
          found.add(
              new Observation(
                  kind,
                  "Token %s of rollup %s has a %s of %d towards rollup %s."
                      .formatted(token, home.chain(), kind.label(), size, towards)));
        }
      }
      if (count > MAX_LINES) {
        found.add(
            new Observation(
                kind,
                "%d more tokens of rollup %s have a %s towards rollup %s. %s"
                    .formatted(count - MAX_LINES, home.chain(), kind.label(), towards, NARROW)));
      }
    }
    return found;
  }
}
