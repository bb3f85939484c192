package network.superblock.simulator.world;

import static java.util.Objects.requireNonNull;

import java.util.HashSet;
import java.util.Set;
import network.superblock.protocol.Bytes;
import network.superblock.protocol.queue.XtStatus;
import network.superblock.simulator.invariant.Violation;

/** What must have come right after some slots without a fault. */
final class FinalChecks {

  private final World world;

  FinalChecks(World world) {
    this.world = world;
  }

  void run() {
    world.invariants().ended();
    for (var rollup : world.rollups()) requireLocals(rollup);
    var statuses = world.xts().statuses();
    for (var xt : world.users().mustSettle())
      require(
          isSettled(requireNonNull(statuses.get(xt))),
          "a good xT that meets no fault is settled",
          xt + " is " + statuses.get(xt));
    statuses.forEach((xt, status) ->
        require(
            isSettled(status) || status.isEnd(), "every xT comes to an end", xt + ": " + status));
  }

  private void requireLocals(Rollup rollup) {
    var held = transactionsOf(rollup);
    for (var local : world.users().localsOf(rollup.chain()))
      require(
          held.contains(local),
          "no local transaction is lost",
          "chain " + rollup.chain() + " does not hold " + local);
  }

  private Set<Bytes> transactionsOf(Rollup rollup) {
    var blocks = world.stage().blocks();
    var held = new HashSet<Bytes>();
    for (var block = rollup.client().head();
        block.number().value() > 0;
        block = blocks.parentOf(block)) held.addAll(block.transactions());
    return held;
  }

  static boolean isSettled(XtStatus status) {
    return status instanceof XtStatus.Settled
        || status instanceof XtStatus.Published
        || status instanceof XtStatus.Finalized;
  }

  private static void require(boolean holds, String invariant, String otherwise) {
    if (!holds) throw new Violation(invariant, otherwise);
  }
}
