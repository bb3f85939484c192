package network.superblock.acceptance.opstack;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the runbook for a rollup's stolen keys, docs/operators/keys.md, on an OP Stack chain. */
@Tag("nightly")
class StolenKeysIT extends OnOpDevnet {

  @Test
  void theCoordinatorChangesOnlyWithAPermitAndStopsByADeposit() throws IOException {
    var live = new LiveChain(network);
    live.putTheSequencerInBetween();
    live.pay();
    live.join();
    live.switchOn();
    network.finalized(network.submitOnceItsRollupsAreKnown(live.signPingPongWithA()));

    live.rotateTheCoordinator();
    live.switchOn();
    network.finalized(network.submitOnceItsRollupsAreKnown(live.signPingPongWithA()));

    live.assertTheAdminAloneNamesNoCoordinator();
    live.switchOn();
    live.stopByDeposit();
    live.pay();
    live.assertNoBlockWasReplaced();
  }
}
