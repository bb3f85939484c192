package network.superblock.acceptance.crash;

import static network.superblock.acceptance.TestDevnet.A;
import static network.superblock.acceptance.TestDevnet.B;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.superblock.acceptance.BlockCount;
import network.superblock.acceptance.WholeNetwork;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.SettlementContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The publisher ends as by SIGKILL while settlement goes back to before a final superblock. What
 * was in it is in another one in the end, and the rollups' blocks stay.
 */
@WholeNetwork
@Timeout(value = 400, unit = TimeUnit.SECONDS)
class RollBackCrashIT {

  private static final long GAS = 200_000;
  private static final List<String> PUBLISHERS =
      List.of(ProcessDevnet.FIRST_REPLICA, ProcessDevnet.SECOND_REPLICA);

  private final ProcessDevnet network;
  private final List<BlockCount> blocks;

  RollBackCrashIT(ProcessDevnet network) {
    this.network = network;
    this.blocks = network.countBlocks(A, B);
  }

  @AfterEach
  void noBlockWasLate() {
    blocks.forEach(BlockCount::assertOnTime);
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  @Test
  @Tag("nightly")
  void publisherDuringRollBackAndStartSlot() {
    survives("slot.decided.RollBackAndStartSlot");
  }

  @Test
  @Tag("nightly")
  void publisherAfterRollBackAndStartSlot() {
    survives("slot.acknowledged.RollBackAndStartSlot");
  }

  /** Of two replicas only the one that leads comes there. */
  private void survives(String point) {
    var xt = network.commitAnXt();
    var voided = superblockOf(network.report(xt.id()));
    var openings = Audit.of(network).records(RollBackAndStartSlot.class).size();
    for (var label : PUBLISHERS) {
      network.arm(label, point, "halt");
    }
    rollBackTo(voided - 1);
    network.awaitReachedByOne(PUBLISHERS, point);
    network.disarm();

    network.awaitRollBackOf(xt.id());
    network.finalized(xt.id());
    var audit = Audit.of(network);
    audit.requireAtomic(xt);
    assertThat(audit.records(RollBackAndStartSlot.class)).hasSize(openings + 1);
    var opening = audit.records(RollBackAndStartSlot.class).getLast().opening();
    assertThat(opening.ledger().number()).isEqualTo(new SuperblockNumber(voided - 1));
    PUBLISHERS.forEach(network::awaitReady);
  }

  private void rollBackTo(long lastValid) {
    var settlement = L1Deployment.by(Accounts.owner().address()).settlement();
    var input = SettlementContract.rollBack(new SuperblockNumber(lastValid));
    var l1 = network.devnet().chains().l1Client();
    Accounts.owner().transact(l1, Optional.of(settlement), input, GAS);
  }
}
