package network.superblock.cli.audit.domain;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.settlement.ChainPair;

/**
 * Computes an audit's findings. The caller feeds it the settlement contract's finalized logs and
 * each mailbox's logs, in order. Memory use is bounded regardless of their length. Confined to one
 * thread. See docs/rollups/audit.md.
 */
public final class Auditor {

  /** The maximum number of blocks per batch of logs; most nodes limit log queries to this. */
  public static final int MAX_RANGE = 10_000;

  /** A rollup whose latest block is older than this is reported as stalled. */
  private static final Duration ROLLUP_STALL_THRESHOLD = Duration.ofMinutes(15);

  private static final Duration L1_STALL_THRESHOLD = Duration.ofHours(1);

  /** The maximum age of a block at which bridge balances are read, as nodes prune older state. */
  private static final Duration MAX_BALANCE_AGE = Duration.ofSeconds(10);

  /** The approximate number of xTs that the audit keeps in memory across all rollup pairs. */
  private static final int KEPT_XTS = 100_000;

  private static final int FEWEST_KEPT_XTS = 32;

  /** Looks up a block's timestamp, which event logs do not contain. */
  @FunctionalInterface
  public interface BlockTimes {

    /**
     * Returns the timestamp of a block whose logs were read.
     *
     * @throws NodeReadException if the node does not return it
     */
    Instant of(ChainId chain, long block);
  }

  /** Thrown if a node does not return data that the audit needs. The message suggests a fix. */
  public static final class NodeReadException extends RuntimeException {

    public NodeReadException(String message) {
      super(message);
    }
  }

  private static final class Rollup {
    final HeadChecks heads;
    MailboxHistory mailbox;
    boolean isActive;
    List<Observation> ofHeads = List.of();

    Rollup(ChainId chain, RollupKind kind) {
      heads = new HeadChecks(kind);
      mailbox = new MailboxHistory(chain);
    }
  }

  private final Duration lagTimeout;
  private final SortedMap<ChainId, Rollup> rollups = new TreeMap<>();
  private final SortedSet<ChainId> withNode = new TreeSet<>();
  private final SortedMap<ChainPair, List<Observation>> ofPairs = new TreeMap<>();
  private Optional<Observation> lastRollBack = Optional.empty();

  /**
   * Starts an audit.
   *
   * @param lagTimeout how long a rollup may take to include an xT that its partner has executed
   */
  public Auditor(Duration lagTimeout) {
    this.lagTimeout = lagTimeout;
  }

  /** Adds a registered rollup to the audit. Must precede all other calls for that rollup. */
  public void registered(ChainId chain, RollupKind kind, boolean isActive) {
    rollups.computeIfAbsent(chain, _ -> new Rollup(chain, kind)).isActive = isActive;
  }

  /** Tells the audit that it has a node for this rollup, to check the settled blocks against. */
  public void hasNode(ChainId chain) {
    withNode.add(chain);
  }

  public void settled(SettledHead head) {
    var heads = rollup(head.chain()).heads;
    heads.signed(head);
    if (withNode.contains(head.chain())) {
      heads.await(head);
    }
  }

  /** Applies a rollback on L1 by discarding the rollup heads of the rolled-back superblocks. */
  public void rolledBack(SuperblockNumber lastValid) {
    rollups.values().forEach(rollup -> rollup.heads.rollBack(lastValid));
    lastRollBack =
        Optional.of(
            new Observation(
                Kind.ROLLBACK,
                "The settlement authority has rolled back to superblock %s. The void heads do not count."
                    .formatted(lastValid)));
  }

  /**
   * Passes the mailbox event logs of a rollup's next blocks to the audit, by block number.
   *
   * @throws MalformedAbiException if a log is invalid; the caller must then discard the rollup's
   *     mailbox history with {@link #forget}
   */
  public void logged(ChainId chain, SortedMap<Long, List<ContractLog>> blocks)
      throws MalformedAbiException {
    var mailbox = rollup(chain).mailbox;
    var pairs = rollups.values().stream().mapToInt(each -> each.mailbox.pairs().size()).sum();
    for (var block : blocks.entrySet()) {
      mailbox.add(block.getKey(), block.getValue());
      var kept =
          Math.max(
              FEWEST_KEPT_XTS, KEPT_XTS / Math.max(1, Math.max(pairs, mailbox.pairs().size())));
      mailbox
          .pairs()
          .forEach((peer, history) -> {
            if (history.size() > kept) {
              var partner = rollups.get(peer);
              var agreed = partner == null ? 0 : history.agreedWith(partner.mailbox.with(chain));
              history.shrinkTo(kept / 2, agreed);
            }
          });
    }
  }

  /** Returns a rollup's mailbox roots, computed from the event logs that the audit has read. */
  public MailboxRoots roots(ChainId chain) {
    return rollup(chain).mailbox.roots();
  }

  /**
   * Handles a rollup's reorg by discarding its mailbox history after the common ancestor block.
   *
   * @param at when the reorg was detected
   * @return false if the history in memory does not reach back that far; call {@link #forget} then
   */
  public boolean rewound(ChainId chain, long common, Instant at) {
    var rollup = rollup(chain);
    rollup.heads.rewound(at);
    rollup.heads.checkAgainAbove(common);
    return rollup.mailbox.rewindTo(common);
  }

  /** Discards a chain's mailbox history, so that the caller can replay its logs. */
  public void forget(ChainId chain) {
    var rollup = rollup(chain);
    rollup.mailbox = new MailboxHistory(chain);
    rollup.heads.checkAgainAbove(-1);
  }

  /** Returns the number of the rollup's oldest settled block that the audit has yet to check. */
  public Optional<Long> nextHead(ChainId chain) {
    return rollup(chain).heads.next().map(SettledHead::number);
  }

  public int waitingHeads(ChainId chain) {
    return rollup(chain).heads.waiting();
  }

  /**
   * Takes the rollup's oldest unchecked block that settled on L1, and compares it with the block
   * hash that the rollup's node reports. The audit must already have that block's mailbox logs.
   */
  public void compareHead(ChainId chain, Hash32 block) {
    var rollup = rollup(chain);
    rollup.heads.compare(block, rollup.mailbox.hashAt(nextHead(chain).orElseThrow()));
  }

  /** Returns how many blocks recorded on L1 the audit has compared with the rollups' chains. */
  public long checkedHeads() {
    return rollups.values().stream().mapToLong(rollup -> rollup.heads.checked()).sum();
  }

  /**
   * Returns the audit's results, most severe first. Violations stay listed while a node is down.
   *
   * @param l1 the timestamp up to which L1 was read; empty if the reader has not caught up
   * @param tips the latest block timestamp of each rollup whose mailbox logs were fully read and
   *     verified
   */
  public List<Observation> report(
      Instant now, Optional<Instant> l1, SortedMap<ChainId, Instant> tips, BlockTimes times) {
    var found = new ArrayList<Observation>();
    l1.filter(time -> time.plus(L1_STALL_THRESHOLD).isBefore(now))
        .ifPresent(time -> found.add(stalled("L1's finalized block", time)));
    for (var pair : pairsOf(tips)) {
      try {
        var one = side(pair.first(), pair.second(), tips);
        var other = side(pair.second(), pair.first(), tips);
        ofPairs.put(pair, new PairCheck(one, other, times, lagTimeout).run());
      } catch (NodeReadException e) {
        found.add(new Observation(Kind.UNREAD, String.valueOf(e.getMessage())));
      }
    }
    ofPairs.values().forEach(found::addAll);
    rollups.forEach((chain, rollup) -> {
      var tip = tips.get(chain);
      if (tip != null && l1.isPresent()) {
        rollup.ofHeads = rollup.heads.report(tip, l1.get(), lagTimeout);
      }
      if (tip != null && rollup.isActive && tip.plus(ROLLUP_STALL_THRESHOLD).isBefore(now)) {
        found.add(stalled("The latest block of rollup " + chain, tip));
      }
      found.addAll(rollup.ofHeads);
      found.addAll(rollup.heads.equivocations());
      rollup.heads.dropped().ifPresent(head -> found.add(rewind(head)));
      unchecked(chain, rollup).ifPresent(found::add);
    });
    lastRollBack.ifPresent(found::add);
    found.sort(Comparator.comparing(Observation::kind));
    return found;
  }

  /**
   * Finds blocks at which two rollups' bridge balances can be compared. An xT that only one of them
   * has executed so far would look like a deficit or a surplus. Call it after {@link #report}.
   *
   * @param tips the number of the latest block read from each chain
   * @return a block number for each chain; empty if xTs were in flight in all recent blocks
   * @throws NodeReadException if a node does not return a timestamp
   */
  public Optional<SortedMap<ChainId, Long>> comparableBlocks(
      ChainPair pair, SortedMap<ChainId, Long> tips, BlockTimes times) {
    if (ofPairs.getOrDefault(pair, List.of()).stream()
        .anyMatch(each -> each.kind().level() == Observation.Level.FINDING)) {
      // Bridge balances are normally compared at blocks where both rollups have executed the same
      // xTs. After a violation there may be no such blocks, so use the latest ones.
      return Optional.of(tips);
    }
    var one = rollup(pair.first()).mailbox.with(pair.second());
    var other = rollup(pair.second()).mailbox.with(pair.first());
    var position = one.lastBlockEndWith(other);
    if (position.isEmpty()) {
      return Optional.empty();
    }
    var blocks = new TreeMap<>(tips);
    for (var chain : List.of(pair.first(), pair.second())) {
      var next = (chain.equals(pair.first()) ? one : other).at(position.get() + 1);
      if (next.isPresent()) {
        var oldest = times.of(chain, requireNonNull(tips.get(chain))).minus(MAX_BALANCE_AGE);
        if (times.of(chain, next.get().block()).isBefore(oldest)) {
          return Optional.empty();
        }
        blocks.put(chain, next.get().block() - 1);
      }
    }
    return Optional.of(blocks);
  }

  private SortedSet<ChainPair> pairsOf(SortedMap<ChainId, Instant> tips) {
    // Include the rollup pairs of earlier audit reports even if they now have no xTs. A reorg may
    // have removed those xTs, and the old findings must then be cleared.
    var pairs = new TreeSet<>(ofPairs.keySet());
    for (var chain : tips.keySet()) {
      rollup(chain).mailbox.pairs().keySet().stream()
          .filter(peer -> !peer.equals(chain))
          .forEach(peer -> pairs.add(ChainPair.of(chain, peer)));
    }
    pairs.removeIf(pair -> !tips.containsKey(pair.first()) || !tips.containsKey(pair.second()));
    return pairs;
  }

  private PairCheck.Side side(ChainId chain, ChainId peer, SortedMap<ChainId, Instant> tips) {
    var rollup = rollup(chain);
    return new PairCheck.Side(
        chain, rollup.mailbox.with(peer), rollup.heads, requireNonNull(tips.get(chain)));
  }

  private Observation rewind(SettledHead head) {
    var chain = head.chain();
    var agrees =
        rollups.entrySet().stream()
            .filter(peer -> withNode.contains(peer.getKey()))
            .allMatch(peer ->
                roots(chain).towards(peer.getKey()).mirrors(roots(peer.getKey()).towards(chain)));
    var text = "A rewind has dropped %s, and L1 has a later head.".formatted(head.text());
    return agrees
        ? new Observation(Kind.REPLAYED_REWIND, text + " The roots agree again, so no xT is lost.")
        : new Observation(Kind.REWIND, text);
  }

  private Optional<Observation> unchecked(ChainId chain, Rollup rollup) {
    if (withNode.contains(chain)) {
      return Optional.of(rollup.heads.skipped())
          .filter(count -> count > 0)
          .map(count ->
              new Observation(
                  Kind.UNCHECKED_HEAD,
                  "%d heads of rollup %s were read too long before or after their blocks to be checked. Start the audit again."
                      .formatted(count, chain)));
    }
    if (!rollup.isActive) {
      return Optional.empty();
    }
    return Optional.of(
        withNode.stream()
            .filter(given -> rollups.containsKey(given))
            .filter(
                given -> !rollup(given).mailbox.with(chain).last().roots().equals(PairRoots.NONE))
            .findFirst()
            .map(given ->
                new Observation(
                    Kind.UNCHECKED_PAIR,
                    "Rollup %s has run xTs with rollup %s. Add a --rollup for %s to compare them."
                        .formatted(given, chain, chain)))
            .orElse(
                new Observation(
                    Kind.NO_URL,
                    "Rollup %s has no --rollup, so its chain is not read.".formatted(chain))));
  }

  private static Observation stalled(String block, Instant time) {
    return new Observation(
        Kind.STALLED,
        "%s is from %s. Either the chain or its node is stalled.".formatted(block, time));
  }

  private Rollup rollup(ChainId chain) {
    return requireNonNull(rollups.get(chain), () -> "rollup " + chain + " is not registered");
  }
}
