package network.superblock.simulator.world;

import java.util.HashSet;
import java.util.Set;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.simulator.invariant.Violation;
import network.superblock.xtqueue.domain.status.XtStatus;

/** Compares what the queue tells users with what the OP rollups have done. */
final class OpStatuses {

  private final World world;
  private final Set<XtId> broken = new HashSet<>();

  OpStatuses(World world) {
    this.world = world;
    for (var verdicts : world.stage().topics().verdicts().all()) {
      verdicts.watch(message -> {
        if (message instanceof BlockVerdict.Broken verdict) {
          verdict.xts().forEach(each -> broken.add(each.xt()));
        }
      });
    }
  }

  /** An xT is finalized only after each of its OP rollups has finalized the block with its leg. */
  void requireFinality() {
    for (var rollup : world.rollups()) {
      rollup
          .node()
          .ifPresent(node -> {
            var held = world.stage().blocks().xtsUpTo(node.finalized());
            world
                .xts()
                .statuses()
                .forEach((xt, status) -> {
                  if (status instanceof XtStatus.Finalized
                      && world.users().chainsOf(xt).contains(rollup.chain())
                      && !held.contains(xt)) {
                    throw new Violation("a finalized xT stays", xt + " on chain " + rollup.chain());
                  }
                });
          });
    }
  }

  /** In the end the queue shows exactly the broken xTs as broken. */
  void requireBroken() {
    world
        .xts()
        .statuses()
        .forEach((xt, status) -> {
          if (broken.contains(xt) != (status instanceof XtStatus.Broken)) {
            throw new Violation("users learn of each broken xT", xt + " is " + status);
          }
        });
  }
}
