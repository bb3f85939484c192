package network.superblock.cli.audit.domain;

import static java.util.Comparator.comparingLong;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.block.HeadSignature;

/** Tracks one rollup's settled heads from L1 and whether they match the rollup's chain. */
final class HeadChecks {

  private static final int KEPT = 2_000;
  private static final int MAX_WAITING = 20_000;
  private static final int MAX_FAULTS = 16;

  private record Height(long number, long rewinds) {}

  private final RollupKind kind;
  private final SequencedMap<Height, SettledHead> signed = new LinkedHashMap<>();
  private final List<Observation> equivocations = new ArrayList<>();
  private final PriorityQueue<SettledHead> waiting =
      new PriorityQueue<>(comparingLong(SettledHead::number));
  private final Deque<SettledHead> good = new ArrayDeque<>();
  private final List<SettledHead> offChain = new ArrayList<>();
  private final List<SettledHead> wrongRoots = new ArrayList<>();
  private Optional<SettledHead> dropped = Optional.empty();
  private long rewindsOnL1;
  private Instant rewoundAt = Instant.MIN;
  private long checked;
  private long skipped;

  HeadChecks(RollupKind kind) {
    this.kind = kind;
  }

  /**
   * Detects a sequencer that signed two different blocks at one height without declaring a reorg.
   * This needs only L1's logs, and superblocks that were rolled back count too.
   */
  void signed(SettledHead head) {
    var earlier = signed.putIfAbsent(new Height(head.number(), head.rewinds()), head);
    if (earlier != null
        && !earlier.hash().equals(head.hash())
        && equivocations.size() < MAX_FAULTS) {
      equivocations.add(
          new Observation(
              Kind.TWO_HEADS,
              "A sequencer has signed two blocks of one height with one count of rewinds: %s, and %s."
                  .formatted(earlier.text(), head.text())));
    }
    if (signed.size() > KEPT) {
      signed.pollFirstEntry();
    }
    if (head.rewinds() > rewindsOnL1) {
      rewindsOnL1 = head.rewinds();
      rewound(head.publishedAt());
    }
  }

  void await(SettledHead head) {
    if (waiting.size() < MAX_WAITING) {
      waiting.add(head);
    } else {
      skipped++;
    }
  }

  /** Returns the rollup's lowest block recorded on L1 that the audit has not yet checked. */
  Optional<SettledHead> next() {
    return Optional.ofNullable(waiting.peek());
  }

  int waiting() {
    return waiting.size();
  }

  long checked() {
    return checked;
  }

  /** Checks the next block recorded on L1 against the rollup's own block hash and mailbox roots. */
  void compare(Hash32 block, Optional<Hash32> roots) {
    var head = waiting.remove();
    checked++;
    if (!head.hash().equals(block)) {
      keep(offChain, head);
    } else if (roots.isEmpty()) {
      skipped++;
    } else if (!roots.get().equals(head.mailboxRoots()) && hasRoots(head)) {
      keep(wrongRoots, head);
    } else {
      good.add(head);
      if (good.size() > KEPT) {
        good.remove();
      }
    }
    if (kind == RollupKind.OP_STACK) {
      offChain.stream().filter(this::isReplaced).forEach(old -> dropped = Optional.of(old));
      offChain.removeIf(this::isReplaced);
    }
  }

  private static boolean hasRoots(SettledHead head) {
    return !head.mailboxRoots().equals(HeadSignature.UNKNOWN_ROOTS);
  }

  /**
   * Returns true if a settled rollup block is obsolete, because the rollup has since reorged and a
   * later superblock has settled a block of the new chain.
   */
  private boolean isReplaced(SettledHead head) {
    return good.stream()
        .anyMatch(later ->
            later.rewinds() > head.rewinds()
                && later.superblock().value() > head.superblock().value());
  }

  private static void keep(List<SettledHead> faults, SettledHead head) {
    if (faults.size() < MAX_FAULTS) {
      faults.add(head);
    }
  }

  /** Rechecks the rollup's blocks recorded on L1 above {@code block}, after a rollup reorg. */
  void checkAgainAbove(long block) {
    Predicate<SettledHead> isAbove = head -> head.number() > block;
    for (var heads : List.of(good, offChain, wrongRoots)) {
      heads.stream().filter(isAbove).forEach(this::await);
      heads.removeIf(isAbove);
    }
  }

  void rollBack(SuperblockNumber lastValid) {
    for (var heads : List.of(waiting, good, offChain, wrongRoots)) {
      heads.removeIf(head -> head.superblock().value() > lastValid.value());
    }
  }

  void rewound(Instant at) {
    rewoundAt = at.isAfter(rewoundAt) ? at : rewoundAt;
  }

  /**
   * Returns true if this is an OP Stack rollup that is known to have reorged since {@code time}.
   */
  boolean hasRewoundSince(Instant time) {
    return kind == RollupKind.OP_STACK && !rewoundAt.isBefore(time);
  }

  /** Returns the rollup's latest block that has settled on L1 and is on its canonical chain. */
  Optional<SettledHead> newest() {
    return good.stream().max(comparingLong(head -> head.superblock().value()));
  }

  /**
   * Returns the last block recorded on L1 that the rollup abandoned in a reorg, and that a later
   * superblock has superseded.
   */
  Optional<SettledHead> dropped() {
    return dropped;
  }

  List<Observation> equivocations() {
    return equivocations;
  }

  /**
   * Reports the blocks that L1 records for a rollup but that do not match the rollup's chain.
   *
   * @param tip the timestamp of the chain's latest block
   * @param l1 the timestamp of L1's finalized block
   */
  List<Observation> report(Instant tip, Instant l1, Duration lagTimeout) {
    var found = new ArrayList<Observation>();
    // Report a rollup block recorded on L1 as missing if, long after L1 recorded it, the rollup's
    // chain still has not reached its height.
    var beyond = waiting.stream().filter(head -> tip.isAfter(head.publishedAt().plus(lagTimeout)));
    Stream.concat(offChain.stream(), beyond.limit(MAX_FAULTS))
        .forEach(
            head -> found.add(offChain(head, l1.isBefore(head.publishedAt().plus(lagTimeout)))));
    for (var head : wrongRoots) {
      found.add(
          new Observation(
              Kind.WRONG_ROOTS,
              "The sequencer has signed other mailbox roots than its chain has in %s."
                  .formatted(head.text())));
    }
    newest()
        .filter(head -> !hasRoots(head))
        .ifPresent(head ->
            found.add(
                new Observation(
                    Kind.NO_ROOTS,
                    "The sequencer has signed no roots for %s.".formatted(head.text()))));
    waiting.stream()
        .filter(head -> !tip.isAfter(head.publishedAt().plus(lagTimeout)))
        .findFirst()
        .ifPresent(head ->
            found.add(
                new Observation(
                    Kind.UNCHECKED_HEAD,
                    "The node does not have %s yet. Let it catch up.".formatted(head.text()))));
    return found;
  }

  /** Returns how many of the rollup's settled blocks the audit skipped to bound its memory use. */
  long skipped() {
    return skipped;
  }

  private Observation offChain(SettledHead head, boolean isRecent) {
    var text = "L1 has %s, but the rollup's chain does not.".formatted(head.text());
    if (kind != RollupKind.OP_STACK) {
      return new Observation(Kind.HEAD_OFF_CHAIN, text);
    }
    return new Observation(
        isRecent ? Kind.REWIND : Kind.HEAD_OFF_CHAIN,
        text + " After a rewind, L1 gets a head with a higher count. That has not happened yet.");
  }
}
