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
 * Decides what an audit finds. A reader tells it the settlement contract's finalized logs and each
 * mailbox's logs, in order. Its memory is bounded however long they are. Confined to one thread.
 * See docs/rollups/audit.md.
 */
public final class Auditor {

  /** A reader gives at most this many blocks at once, as many as most nodes search for logs. */
  public static final int MAX_RANGE = 10_000;

  /** A chain whose newest block is older than this may hide what has happened since. */
  private static final Duration STILL_ROLLUP = Duration.ofMinutes(15);

  private static final Duration STILL_L1 = Duration.ofHours(1);

  /** Books are read at most this far behind a chain's newest block, whose state any node has. */
  private static final Duration OLDEST_BOOKS = Duration.ofSeconds(10);

  /** All pairs together remember about this many xTs. */
  private static final int KEPT_XTS = 100_000;

  private static final int FEWEST_KEPT_XTS = 32;

  /** Looks up timestamps, which logs do not have. Only a pair whose roots differ needs any. */
  @FunctionalInterface
  public interface BlockTimes {

    /**
     * Returns the timestamp of a block that was read.
     *
     * @throws UnreadException if the node does not tell it
     */
    Instant of(ChainId chain, long block);
  }

  /** A node has not given what the audit needs. The message says why, and what to do. */
  public static final class UnreadException extends RuntimeException {

    public UnreadException(String message) {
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

  private final Duration patience;
  private final SortedMap<ChainId, Rollup> rollups = new TreeMap<>();
  private final SortedSet<ChainId> withNode = new TreeSet<>();
  private final SortedMap<ChainPair, List<Observation>> ofPairs = new TreeMap<>();
  private Optional<Observation> lastRollBack = Optional.empty();

  /**
   * Starts an audit.
   *
   * @param patience how long a rollup may go on without an xT that its partner has run
   */
  public Auditor(Duration patience) {
    this.patience = patience;
  }

  /** Takes an entry of the registry. It must come before anything else about its rollup. */
  public void registered(ChainId chain, RollupKind kind, boolean isActive) {
    rollups.computeIfAbsent(chain, _ -> new Rollup(chain, kind)).isActive = isActive;
  }

  /** Says that the reader has a node of this rollup, so that its heads wait for a comparison. */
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

  /** Takes a settlement rollback, which voids the heads of the later superblocks. */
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
   * Takes the mailbox's logs of the chain's next blocks, by block number.
   *
   * @throws MalformedAbiException if the mailbox cannot have logged them; call {@link #forget} then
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

  /** Returns the roots to which the logs have led. */
  public MailboxRoots roots(ChainId chain) {
    return rollup(chain).mailbox.roots();
  }

  /**
   * Drops what a chain had after a block, because its node has other blocks now.
   *
   * @param at when the reader has noticed it
   * @return false if the audit no longer knows the roots at that block; call {@link #forget} then
   */
  public boolean rewound(ChainId chain, long common, Instant at) {
    var rollup = rollup(chain);
    rollup.heads.rewound(at);
    rollup.heads.checkAgainAbove(common);
    return rollup.mailbox.rewindTo(common);
  }

  /** Drops all logs of a chain, so that the reader can give them again. */
  public void forget(ChainId chain) {
    var rollup = rollup(chain);
    rollup.mailbox = new MailboxHistory(chain);
    rollup.heads.checkAgainAbove(-1);
  }

  /** Returns the height of the lowest head that waits for {@link #compareHead}. */
  public Optional<Long> nextHead(ChainId chain) {
    return rollup(chain).heads.next().map(SettledHead::number);
  }

  public int waitingHeads(ChainId chain) {
    return rollup(chain).heads.waiting();
  }

  /** Takes the hash of the chain's block at {@link #nextHead}, whose logs it must have. */
  public void compareHead(ChainId chain, Hash32 block) {
    var rollup = rollup(chain);
    rollup.heads.compare(block, rollup.mailbox.hashAt(nextHead(chain).orElseThrow()));
  }

  /** Counts the comparisons of a head with its chain. */
  public long checkedHeads() {
    return rollups.values().stream().mapToLong(rollup -> rollup.heads.checked()).sum();
  }

  /**
   * Says what the audit has found, the gravest first. A finding stays while a node is away.
   *
   * @param l1 the timestamp up to which L1 was read; empty if the reader is not through with it
   * @param tips the timestamp of the newest block of each chain that was read to its end, and whose
   *     mailbox has the {@link #roots} there
   */
  public List<Observation> report(
      Instant now, Optional<Instant> l1, SortedMap<ChainId, Instant> tips, BlockTimes times) {
    var found = new ArrayList<Observation>();
    l1.filter(time -> time.plus(STILL_L1).isBefore(now))
        .ifPresent(time -> found.add(standsStill("L1's finalized block", time)));
    for (var pair : pairsOf(tips)) {
      try {
        var one = side(pair.first(), pair.second(), tips);
        var other = side(pair.second(), pair.first(), tips);
        ofPairs.put(pair, new PairCheck(one, other, times, patience).run());
      } catch (UnreadException e) {
        found.add(new Observation(Kind.UNREAD, String.valueOf(e.getMessage())));
      }
    }
    ofPairs.values().forEach(found::addAll);
    rollups.forEach((chain, rollup) -> {
      var tip = tips.get(chain);
      if (tip != null && l1.isPresent()) {
        rollup.ofHeads = rollup.heads.report(tip, l1.get(), patience);
      }
      if (tip != null && rollup.isActive && tip.plus(STILL_ROLLUP).isBefore(now)) {
        found.add(standsStill("The newest block of rollup " + chain, tip));
      }
      found.addAll(rollup.ofHeads);
      found.addAll(rollup.heads.twoHeads());
      rollup.heads.dropped().ifPresent(head -> found.add(rewind(head)));
      unchecked(chain, rollup).ifPresent(found::add);
    });
    lastRollBack.ifPresent(found::add);
    found.sort(Comparator.comparing(Observation::kind));
    return found;
  }

  /**
   * Finds blocks at which the bridges' books of a pair can be compared. An xT that only one rollup
   * has run yet would look like a hole or a surplus. Call it after {@link #report}.
   *
   * @param tips the number of each chain's newest block that was read
   * @return a block number for both chains; empty if xTs were under way in all recent blocks
   * @throws UnreadException if a node does not tell a timestamp
   */
  public Optional<SortedMap<ChainId, Long>> comparableBlocks(
      ChainPair pair, SortedMap<ChainId, Long> tips, BlockTimes times) {
    if (ofPairs.getOrDefault(pair, List.of()).stream()
        .anyMatch(each -> each.kind().level() == Observation.Level.FINDING)) {
      // The pair has a finding, so a missing leg will not arrive, and waiting for it is useless.
      return Optional.of(tips);
    }
    var one = rollup(pair.first()).mailbox.with(pair.second());
    var other = rollup(pair.second()).mailbox.with(pair.first());
    var place = one.lastBlockEndWith(other);
    if (place.isEmpty()) {
      return Optional.empty();
    }
    var blocks = new TreeMap<>(tips);
    for (var chain : List.of(pair.first(), pair.second())) {
      var next = (chain.equals(pair.first()) ? one : other).at(place.get() + 1);
      if (next.isPresent()) {
        var oldest = times.of(chain, requireNonNull(tips.get(chain))).minus(OLDEST_BOOKS);
        if (times.of(chain, next.get().block()).isBefore(oldest)) {
          return Optional.empty();
        }
        blocks.put(chain, next.get().block() - 1);
      }
    }
    return Optional.of(blocks);
  }

  private SortedSet<ChainPair> pairsOf(SortedMap<ChainId, Instant> tips) {
    // A rewind may have dropped all xTs of a pair that has a result.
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
                  "%d heads of rollup %s came too far from their blocks. Start the audit again."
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

  private static Observation standsStill(String block, Instant time) {
    return new Observation(
        Kind.STANDS_STILL,
        "%s is from %s. Either the chain or its node stands still.".formatted(block, time));
  }

  private Rollup rollup(ChainId chain) {
    return requireNonNull(rollups.get(chain), () -> "rollup " + chain + " is not registered");
  }
}
