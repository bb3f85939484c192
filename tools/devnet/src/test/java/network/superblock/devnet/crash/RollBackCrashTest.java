package network.superblock.devnet.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import network.superblock.contracts.L1Deployment;
import network.superblock.contracts.SettlementContract;
import network.superblock.devnet.setup.Accounts;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The publisher ends as by SIGKILL while settlement goes back to before a final superblock. What
 * was in it is in another one in the end, and the rollups' blocks stay.
 */
@ExtendWith(SharedCrashNetwork.class)
@Timeout(value = 400, unit = TimeUnit.SECONDS)
class RollBackCrashTest {

  private static final long GAS = 200_000;
  private static final List<String> PUBLISHERS = List.of("slot-service", "slot-service-second");

  private final CrashNetwork network;

  RollBackCrashTest(CrashNetwork network) {
    this.network = network;
  }

  @AfterEach
  void disarm() {
    network.disarm();
  }

  @Test
  @EachRow
  void publisherDuringRollBackAndStartSlot() {
    survives("slot.decided.RollBackAndStartSlot");
  }

  @Test
  @EachRow
  void publisherAfterRollBackAndStartSlot() {
    survives("slot.acknowledged.RollBackAndStartSlot");
  }

  /** Of two replicas only the one that leads comes there. */
  private void survives(String point) {
    var xt = network.commitAnXt();
    var voided = network.end(xt.id()).get("superblock").asLong();
    var openings = Audit.of(network).records(RollBackAndStartSlot.class).size();
    for (var label : PUBLISHERS) {
      network.arm(label, point, "halt");
    }
    rollBackTo(voided - 1);
    network.awaitReachedByOne(PUBLISHERS, point);
    network.disarm();

    assertThat(network.endAfterRollBack(xt.id()).get("status").asString()).isEqualTo("FINALIZED");
    var audit = Audit.of(network);
    audit.requireAtomic(xt);
    assertThat(audit.records(RollBackAndStartSlot.class)).hasSize(openings + 1);
    var opening = audit.records(RollBackAndStartSlot.class).getLast().opening();
    assertThat(opening.ledger().number()).isEqualTo(new SuperblockNumber(voided - 1));
    network.awaitReady(network.devnet().endpoints().slotService());
    network.awaitReady(network.secondReplica());
  }

  private void rollBackTo(long lastValid) {
    var settlement = L1Deployment.by(Accounts.deployer().address()).settlement();
    var input = SettlementContract.rollBack(new SuperblockNumber(lastValid));
    try (var l1 = network.devnet().chains().l1Client()) {
      l1.transact(Accounts.owner(), Optional.of(settlement), input, GAS);
    }
  }
}
