package network.superblock.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.RollBackSeen;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Covers how the publisher handles rollbacks. See docs/spec/publisher.md, P10. */
@Timeout(300)
@Tag("acceptance")
class RollBackIT {

  private static final SettledState GENESIS =
      new SettledState(
          new SuperblockNumber(0),
          TestNetwork.GENESIS_HASH,
          new Slot(0),
          Collections.emptySortedMap());

  @Test
  void settlesAgainWhatVoidSuperblocksHeldAndTakesNoBlockBack() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var leader = new Replica(network, "one").elect();
      var built = buildSuperblocks(3, participants, leader);
      participants.assertThatNothingContradicts();
      var before = participants.opening();
      // The second one is final too before any slot could start from the first.
      participants.tell(
          leader,
          new RollBackSeen(1),
          new RollBackFinalized(1, settledBy(participants.built().getFirst())),
          new RollBackFinalized(2, GENESIS));
      assertThat(participants.endSlot().outcome()).isEqualTo(new Outcome.NothingToSettle());

      var start = rolledBack(participants).getFirst();
      var ledger = start.opening().ledger();
      assertThat(start.lastVoid()).isEqualTo(built.getLast().number());
      assertThat(ledger.number()).isEqualTo(GENESIS.number());
      assertThat(ledger.hash()).isEqualTo(GENESIS.hash());
      assertThat(ledger.rollBacks().onL1()).isEqualTo(2);
      before
          .heads()
          .forEach((chain, head) ->
              assertThat(start.opening().headOf(chain).orElseThrow().number())
                  .as("no chain goes back")
                  .isGreaterThanOrEqualTo(head.number()));

      participants.tell(leader, new SettlementEvent.VoidXts(0, 3, xtsOf(built)));
      var again = outcome(participants.endSlot());
      assertThat(again.number()).isEqualTo(GENESIS.number().next());
      assertThat(again.parentHash()).isEqualTo(GENESIS.hash());
      var withXts = participants.buildSuperblock(leader);
      assertThat(withXts.xts()).containsAllEntriesOf(xtsOf(built));

      // Read once more, as after a failover, it changes nothing.
      participants.tell(leader, new RollBackFinalized(2, GENESIS));
      var next = buildSuperblocks(2, participants, leader);
      assertThat(next.getFirst().parentHash()).isEqualTo(withXts.hash());
      assertThat(rolledBack(participants)).hasSize(1);
    }
  }

  private static List<Outcome.Built> buildSuperblocks(
      int count, Participants participants, Replica leader) {
    return Stream.generate(() -> participants.buildSuperblock(leader)).limit(count).toList();
  }

  private static SettledState settledBy(SlotClosed closed) {
    var built = outcome(closed);
    return new SettledState(built.number(), built.hash(), closed.slot(), built.heads());
  }

  private static SortedMap<InstanceId, CommittedBundle> xtsOf(List<Outcome.Built> superblocks) {
    var xts = new TreeMap<InstanceId, CommittedBundle>();
    superblocks.forEach(built -> xts.putAll(built.xts()));
    return xts;
  }

  private static Outcome.Built outcome(SlotClosed closed) {
    return (Outcome.Built) closed.outcome();
  }

  private static List<RollBackAndStartSlot> rolledBack(Participants participants) {
    return participants.all(RollBackAndStartSlot.class);
  }
}
