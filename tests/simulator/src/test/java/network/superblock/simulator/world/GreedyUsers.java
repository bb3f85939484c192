package network.superblock.simulator.world;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import network.superblock.ethereum.Address;
import network.superblock.protocol.message.XtRequest;
import network.superblock.simulator.Dice;
import network.superblock.simulator.ethereum.Call;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.ethereum.Transaction;

/** They try to keep one leg of an xT without the other, or to keep others out of the blocks. */
final class GreedyUsers {

  private static final Call NOTHING = new Call.Script(0, List.of());
  private static final Address SLOW_SENDER = Transaction.account(-1);

  private final World world;

  GreedyUsers(World world) {
    this.world = world;
  }

  /** Arranges everything that they do while faults last. */
  void beBusyUntil(int millis, Dice dice) {
    var clock = world.stage().clock();
    for (var kind : List.of(XtKind.BRIDGE, XtKind.TELLING_HEIGHT)) {
      var xt = world.users().request(kind, world.living().subList(0, 2));
      if (kind == XtKind.BRIDGE) {
        spendNoncesOnCommit(xt);
      }
      clock.after(dice.between(0, millis), () -> world.users().submit(xt, Duration.ofSeconds(20)));
    }
    for (var rollup : world.rollups()) {
      if (rollup.node().isPresent() && dice.chance(0.3)) {
        slowDown(rollup);
      }
      if (rollup.node().isPresent() && dice.chance(0.2)) {
        leakCoordinatorCalls(rollup);
      }
    }
  }

  /** Once the xT has committed, its signer sends a payment with the nonce of each leg. */
  void spendNoncesOnCommit(XtRequest xt) {
    world.onCommit(xts -> {
      if (xts.contains(xt.id())) {
        spendNonces(xt);
      }
    });
  }

  private void spendNonces(XtRequest xt) {
    // The commit may be that of a deposed leader, and then the payment aborts the xT.
    world.users().kinds().remove(xt.id());
    var signed = world.stage().transactions();
    for (var rollup : world.rollups()) {
      if (xt.chains().contains(rollup.chain())) {
        var leg = signed.read(xt.transactionsOn(rollup.chain()).getFirst());
        rollup
            .client()
            .offer(signed.sign(new Transaction(leg.sender(), leg.nonce(), 21_000, NOTHING)));
      }
    }
  }

  /** Each block meets a transaction that makes our builds slow, and one of an honest user. */
  void slowDown(Rollup rollup) {
    afterEachBlock(
        rollup,
        head -> {
          var slow =
              new Transaction(
                  SLOW_SENDER, head.after().account(SLOW_SENDER).nonce(), 4_000_000, NOTHING);
          rollup.client().offerSlow(world.stage().transactions().sign(slow));
          world.users().sendLocal(rollup);
        });
  }

  /**
   * While faults last, the mempool holds a call of the coordinator, so the client's own block is
   * never fit. No block removes that call: see docs/policy/pool.md, "Slow transactions".
   */
  void leakCoordinatorCalls(Rollup rollup) {
    afterEachBlock(rollup, _ -> rollup.client().leakCoordinatorCall());
    world.stage().clock().at(world.endOfFaults(), rollup.client()::dropLeakedCall);
  }

  private void afterEachBlock(Rollup rollup, Consumer<ExecutedBlock> action) {
    world.onAdoption(head -> {
      if (head.chain().equals(rollup.chain()) && !world.isCalm()) {
        action.accept(head);
      }
    });
  }
}
