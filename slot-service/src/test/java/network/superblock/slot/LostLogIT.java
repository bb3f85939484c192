package network.superblock.slot;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Topic;
import network.superblock.messages.envelope.EnvelopeSigner;
import network.superblock.protocol.Term;
import network.superblock.protocol.message.SlotRecord.LeaderClaim;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The slot topic is there, but holds no StartSlot any more. */
@Timeout(300)
@Tag("acceptance")
class LostLogIT {

  private static final String SLOTS = Topic.SLOT.topicName();

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void noReplicaStartsTheNetworkAgainFromGenesis(CapturedOutput log) {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var first = new Replica(network, "one").elect();
      participants.buildSuperblock(first);
      first.stop();
      network.raw().truncate(SLOTS);

      var restarted = new Replica(network, "one");
      restarted.outwaitLeader();

      restarted.awaitStopped();
      assertThat(log.getAll()).contains("restore the topic");
      assertThat(network.raw().read(SLOTS)).as("nothing was written").isEmpty();
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aReplicaThatCannotVerifyTheLogBlamesItsSettings(CapturedOutput log) {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var first = new Replica(network, "one").elect();
      participants.buildSuperblock(first);
      network.raw().truncate(SLOTS);
      participants.endSlot();
      first.stop();

      var misconfigured = Replica.prepare(network, "two").set("superblock.network.id", "other");

      new Replica(network, misconfigured).awaitStopped();
      assertThat(log.getAll())
          .doesNotContain("restore the topic")
          .contains("check superblock.l1.registry");
    }
  }

  /** As that of a replica whose key L1 did not name yet. */
  @Test
  void aLogWhoseFirstClaimWasRefusedIsNotLost() {
    try (var network = TestNetwork.start()) {
      var participants = new Participants(network);
      var unknownKey = SigningKey.generate(new SecureRandom());
      var stranger = new EnvelopeSigner(TestNetwork.ID, Replica.sender("stranger"), unknownKey);
      var term = new Term(1);
      var claim = stranger.sign(Topic.SLOT, term, new LeaderClaim(term, "stranger"));
      network.raw().write(claim, network.clock().instant());

      participants.buildSuperblock(new Replica(network, "one").elect());
    }
  }
}
