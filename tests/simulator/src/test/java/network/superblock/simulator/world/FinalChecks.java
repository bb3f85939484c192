package network.superblock.simulator.world;

import static java.util.Objects.requireNonNull;

import java.util.HashSet;
import java.util.Set;
import network.superblock.ethereum.Bytes;
import network.superblock.protocol.XtId;
import network.superblock.simulator.invariant.Violation;
import network.superblock.xtqueue.domain.status.XtStatus;
import org.jspecify.annotations.Nullable;

/** What must have come right after some slots without a fault. */
final class FinalChecks {

  private final World world;

  FinalChecks(World world) {
    this.world = world;
  }

  void run() {
    world.invariants().ended();
    for (var rollup : world.rollups()) {
      requireLocals(rollup);
    }
    var statuses = world.xts().statuses();
    world.users().kinds().forEach((xt, kind) -> requireOwnFate(xt, kind, statuses.get(xt)));
    for (var xt : world.invariants().committedXts()) {
      var status = statuses.get(xt);
      require(
          status instanceof XtStatus.Final || status instanceof XtStatus.Broken,
          "the queue gives up no xT that commits",
          xt + " is " + status);
    }
    for (var xt : world.users().mustSettle()) {
      require(
          isSettled(requireNonNull(statuses.get(xt))) || world.users().isShutOut(xt),
          "a good xT that meets no fault is settled",
          xt + " is " + statuses.get(xt));
    }
    statuses.forEach((xt, status) ->
        require(
            hasEnded(status) || world.users().isShutOut(xt),
            "every xT comes to an end",
            xt + ": " + status));
  }

  /** No neighbour can make a good xT abort, or carry a bad one into a block. */
  private void requireOwnFate(XtId xt, XtKind kind, @Nullable XtStatus status) {
    var mayCommit = kind.mayCommit();
    // A liar can abort any xT that it takes part in, in a bundle or not.
    var hasLiars = world.plan().liars() > 0 || world.liars().hasLiedAboutPlans();
    if (mayCommit && hasLiars && !world.users().mustSettle().contains(xt)) {
      return;
    }
    require(
        mayCommit ? !(status instanceof XtStatus.Aborted) : !(status instanceof XtStatus.Final),
        "the decision on an xT does not depend on its bundle",
        "an xT of the kind " + kind + " is " + status);
  }

  boolean areLocalsMined() {
    return world.rollups().stream()
        .allMatch(it -> transactionsOf(it).containsAll(world.users().localsOf(it.chain())));
  }

  private void requireLocals(Rollup rollup) {
    var held = transactionsOf(rollup);
    for (var local : world.users().localsOf(rollup.chain())) {
      require(
          held.contains(local),
          "no local transaction is lost",
          "chain " + rollup.chain() + " does not hold " + local);
    }
  }

  private Set<Bytes> transactionsOf(Rollup rollup) {
    var blocks = world.stage().blocks();
    var held = new HashSet<Bytes>();
    for (var block = rollup.client().head();
        block.number().value() > 0;
        block = blocks.parentOf(block)) {
      held.addAll(block.transactions());
    }
    return held;
  }

  static boolean hasEnded(XtStatus status) {
    return isSettled(status)
        || status instanceof XtStatus.Aborted
        || status instanceof XtStatus.Expired
        || status instanceof XtStatus.Cancelled;
  }

  static boolean isSettled(XtStatus status) {
    return status instanceof XtStatus.Settled
        || status instanceof XtStatus.Published
        || status instanceof XtStatus.Finalized;
  }

  private static void require(boolean holds, String invariant, String otherwise) {
    if (!holds) {
      throw new Violation(invariant, otherwise);
    }
  }
}
