package network.superblock.simulator.world;

import java.util.function.Predicate;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.RequestSeal;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.Vote;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each service of the publisher is struck at each step of an xT, in each way. */
@Tag("acceptance")
class PublisherFaultsIT {

  @Test
  void afterTheStartOfTheXt() {
    strikesEveryServiceUpon(StartSc.class::isInstance);
  }

  @Test
  void betweenAVoteAndTheDecision() {
    strikesEveryServiceUpon(Vote.class::isInstance);
  }

  @Test
  void afterTheVerdictOnACandidateBlock() {
    strikesEveryServiceUpon(CandidateAccepted.class::isInstance);
  }

  @Test
  void afterTheDecision() {
    strikesEveryServiceUpon(Decided.class::isInstance);
  }

  @Test
  void afterTheVerdictOnABlock() {
    strikesEveryServiceUpon(Accepted.class::isInstance);
  }

  @Test
  void afterTheSeal() {
    strikesEveryServiceUpon(RequestSeal.class::isInstance);
  }

  @Test
  void afterTheSuperblock() {
    strikesEveryServiceUpon(SlotClosed.class::isInstance);
  }

  /** Both replicas: no leader is there until they are back. */
  private static void strikesEveryServiceUpon(Predicate<Object> message) {
    Scene.playInEachWay((s, strike) -> s.upon(message, () -> s.world().replicas().forEach(strike)));
    Scene.playInEachWay((s, strike) -> s.upon(message, () -> strike.accept(s.world().store())));
    Scene.playInEachWay((s, strike) -> s.upon(message, () -> strike.accept(s.world().queue())));
    Scene.playInEachWay(
        (s, strike) -> s.upon(message, () -> strike.accept(s.world().superblocks())));
    Scene.playInEachWay(
        (s, strike) -> s.upon(message, () -> strike.accept(s.world().replicas().getFirst())));
  }
}
