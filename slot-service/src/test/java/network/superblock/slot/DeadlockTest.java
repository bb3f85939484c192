package network.superblock.slot;

import static network.superblock.slot.Participants.A;
import static network.superblock.slot.Participants.B;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Sender;
import network.superblock.messages.Topic;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.message.IdleReport;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The sequencers' reports reach the leader through a real broker, while the clock stands still. */
@Timeout(300)
class DeadlockTest {

  @Test
  void anXtThatWaitsInVainAbortsWithoutTheTimer() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      new Replica(network, "one").elect();
      var start = participants.startXt();
      var contract = Address.fromHex("11".repeat(20));
      var missing = new MailboxHeader(A, B, contract, contract, Hash32.ZERO, Bytes.fromHex("41"));
      var waits = new IdleReport.Waiting(start.bundle().ids(), VoteRefusal.waitingFor(missing));

      for (var chain : Participants.CHAINS) {
        var legs = chain.equals(B) ? waits : new IdleReport.Succeeded();
        var report = new IdleReport(start.instance(), chain, new TreeMap<>(), legs);
        network.send(new Sender.Sequencer(chain), Topic.VOTE, report);
      }

      var reason = ((Decision.Abort) participants.awaitDecision(start).decision()).reason();
      assertThat(reason.mayRunAgain()).isFalse();
      assertThat(((AbortReason.VotedDown) reason).refusal().missingMessage()).hasValue(missing);
    }
  }
}
