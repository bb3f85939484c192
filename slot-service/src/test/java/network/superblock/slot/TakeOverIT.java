package network.superblock.slot;

import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.service.failpoint.HeldPoint;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The leader becomes unresponsive right after a decision. */
@Timeout(300)
@Tag("acceptance")
class TakeOverIT {

  /** The verdicts on the blocks with the xT were its predecessor's to read. */
  @Test
  void theSuccessorSettlesWhatWasDecidedBeforeIt() throws Exception {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      participants.buildSuperblock(new Replica(network, "one").elect());
      var two = new Replica(network, "two");
      var start = participants.startXt();

      try (var held = HeldPoint.at("slot.acknowledged.Decided")) {
        participants.voteFor(start);
        assertThat(held.isReachedWithin(TIMEOUT)).isTrue();
        assertThat(participants.awaitDecision(start).decision().isCommit()).isTrue();
        participants.deliver(start);
        two.elect();

        var closed = participants.awaitClosed(start.instance().slot());
        assertThat(two.batchOf(closed)).as("the successor closes the slot").contains(closed);
        assertThat(closed.leftOut()).isEmpty();
        assertThat(((Outcome.Built) closed.outcome()).xts()).containsOnlyKeys(start.instance());
      }
      participants.buildSuperblock(two);
      assertThat(participants.all(LeaderClaim.class).getLast().leader()).isEqualTo("two");
      participants.assertThatNothingContradicts();
    }
  }
}
