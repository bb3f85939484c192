package network.superblock.cli.audit.domain;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.cli.audit.domain.PairHistory.Checkpoint;
import network.superblock.ethereum.ChainId;

/**
 * Checks that two rollups have executed the same xTs with each other. It reads the rollups' own
 * chains, because the publisher could hide a mismatch by not settling it on L1.
 */
record PairCheck(Side one, Side other, Auditor.BlockTimes times, Duration lagTimeout) {

  /**
   * One of the two rollups whose xT histories the audit compares.
   *
   * @param tip the timestamp of that rollup's latest block
   */
  record Side(ChainId chain, PairHistory history, HeadChecks heads, Instant tip) {}

  List<Observation> run() {
    if (one.history.last().roots().mirrors(other.history.last().roots())) {
      var notes = new ArrayList<Observation>();
      if (one.history.resetBlock() > 0 && other.history.resetBlock() > 0) {
        notes.add(
            new Observation(
                Kind.RESET,
                "The admins of %s have reset their roots. The xTs before that are not compared."
                    .formatted(names())));
      }
      unsettled(one, other).or(() -> unsettled(other, one)).ifPresent(notes::add);
      return notes;
    }
    return halfReset(one, other)
        .or(() -> halfReset(other, one))
        .map(List::of)
        .orElseGet(this::differ);
  }

  /** Reports an xT that has settled on L1 for one rollup but not yet for the other. */
  private static Optional<Observation> unsettled(Side ahead, Side behind) {
    var settled = ahead.heads.newest().flatMap(head -> ahead.history.lastUpTo(head.number()));
    long height = behind.heads.newest().map(SettledHead::number).orElse(0L);
    return settled
        .filter(checkpoint -> checkpoint.position() > 0)
        .flatMap(checkpoint -> behind.history.at(checkpoint.position()))
        .filter(checkpoint -> checkpoint.block() > height)
        .map(checkpoint ->
            new Observation(
                Kind.BEHIND,
                "xT %s has settled for rollup %s. Rollup %s has it in block %d, but its head on L1 is older."
                    .formatted(checkpoint.xt(), ahead.chain, behind.chain, checkpoint.block())));
  }

  /**
   * Reports a rollup that has reset its mailbox roots to repair a mismatch, while its partner has
   * not yet done the same.
   */
  private Optional<Observation> halfReset(Side reset, Side kept) {
    var block = reset.history.resetBlock();
    return kept.history
        .firstBlock()
        .filter(first ->
            block > 0 && !times.of(kept.chain, first).isAfter(times.of(reset.chain, block)))
        .map(_ ->
            new Observation(
                Kind.HALF_RESET,
                "Rollup %s has reset its roots for rollup %s in block %d. The roots differ until that rollup's admin does the same."
                    .formatted(reset.chain, kept.chain, block)));
  }

  private List<Observation> differ() {
    var agreed = one.history.agreedWith(other.history);
    var here =
        one.history
            .after(agreed)
            .filter(checkpoint -> other.history.at(checkpoint.position()).isPresent())
            .findFirst();
    if (here.isEmpty()) {
      var isAhead = one.history.last().position() > other.history.last().position();
      return List.of(isAhead ? lacks(one, other) : lacks(other, one));
    }
    return here.get().position() == agreed + 1
        ? differAt(here.get(), other.history.at(agreed + 1).orElseThrow())
        : List.of(rootsDiffer("They agree on their first %d xTs.".formatted(agreed)));
  }

  private List<Observation> differAt(Checkpoint here, Checkpoint there) {
    if (here.xt().equals(there.xt())) {
      return List.of(
          rootsDiffer("Both have run xT %s, but with other messages.".formatted(here.xt())));
    }
    var found = new ArrayList<Observation>();
    if (!other.history.holdsAfter(here.position(), here.xt())
        && wasSkipped(one, here, other, there)) {
      found.add(missing(one, here, other));
    }
    if (!one.history.holdsAfter(there.position(), there.xt())
        && wasSkipped(other, there, one, here)) {
      found.add(missing(other, there, one));
    }
    return found.isEmpty()
        ? List.of(rootsDiffer("They have run xT %s in another order.".formatted(here.xt())))
        : found;
  }

  /**
   * Decides whether a rollup has skipped an xT, given that its partner executed that xT and it
   * executed a different one. An xT that may still be in flight counts only after a timeout.
   */
  private boolean wasSkipped(Side has, Checkpoint own, Side lacks, Checkpoint instead) {
    var at = times.of(has.chain, own.block());
    return has.history.holdsAfter(own.position(), instead.xt())
        || !at.isAfter(times.of(lacks.chain, instead.block()))
        || lacks.tip.isAfter(at.plus(lagTimeout));
  }

  /**
   * Reports the first xT that one rollup has executed and the other has not: as delayed at first,
   * and as missing after a timeout. The timeout is measured in the lagging rollup's block
   * timestamps, which advance even while the publisher is down.
   */
  private Observation lacks(Side has, Side lacks) {
    var checkpoint = has.history.after(lacks.history.last().position()).findFirst().orElseThrow();
    if (lacks.tip.isAfter(times.of(has.chain, checkpoint.block()).plus(lagTimeout))) {
      return missing(has, checkpoint, lacks);
    }
    return new Observation(
        Kind.BEHIND,
        "Rollup %s has run xT %s in block %d. Rollup %s has not yet, and still has time."
            .formatted(has.chain, checkpoint.xt(), checkpoint.block(), lacks.chain));
  }

  private Observation missing(Side has, Checkpoint checkpoint, Side lacks) {
    var text =
        "Rollup %s has run xT %s in block %d, and rollup %s went on without it."
            .formatted(has.chain, checkpoint.xt(), checkpoint.block(), lacks.chain);
    return lacks.heads.hasRewoundSince(times.of(has.chain, checkpoint.block()))
        ? new Observation(Kind.BROKEN_XT, text + " It has rewound, and has not restored the xT.")
        : new Observation(
            Kind.SPLIT_XT,
            text + " The two received different decisions, or one of them ignored the decision.");
  }

  private Observation rootsDiffer(String why) {
    return new Observation(
        Kind.ROOTS_DIFFER, "The mailbox roots of %s differ. %s".formatted(names(), why));
  }

  private String names() {
    return "rollups %s and %s".formatted(one.chain, other.chain);
  }
}
