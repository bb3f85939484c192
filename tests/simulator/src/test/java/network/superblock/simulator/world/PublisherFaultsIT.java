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

/** Each service of the publisher gets a fault at each step of an xT, in each way. */
@Tag("acceptance")
class PublisherFaultsIT {

  @Test
  void afterTheStartOfTheXt() {
    injectsIntoEveryServiceUpon(StartSc.class::isInstance);
  }

  @Test
  void betweenAVoteAndTheDecision() {
    injectsIntoEveryServiceUpon(Vote.class::isInstance);
  }

  @Test
  void afterTheVerdictOnACandidateBlock() {
    injectsIntoEveryServiceUpon(CandidateAccepted.class::isInstance);
  }

  @Test
  void afterTheDecision() {
    injectsIntoEveryServiceUpon(Decided.class::isInstance);
  }

  @Test
  void afterTheVerdictOnABlock() {
    injectsIntoEveryServiceUpon(Accepted.class::isInstance);
  }

  @Test
  void afterTheSeal() {
    injectsIntoEveryServiceUpon(RequestSeal.class::isInstance);
  }

  @Test
  void afterTheSuperblock() {
    injectsIntoEveryServiceUpon(SlotClosed.class::isInstance);
  }

  /** Both replicas: no leader is there until they are back. */
  private static void injectsIntoEveryServiceUpon(Predicate<Object> message) {
    Scene.playInEachWay((s, inject) -> s.upon(message, () -> s.world().replicas().forEach(inject)));
    Scene.playInEachWay((s, inject) -> s.upon(message, () -> inject.accept(s.world().store())));
    Scene.playInEachWay((s, inject) -> s.upon(message, () -> inject.accept(s.world().queue())));
    Scene.playInEachWay(
        (s, inject) -> s.upon(message, () -> inject.accept(s.world().superblocks())));
    Scene.playInEachWay(
        (s, inject) -> s.upon(message, () -> inject.accept(s.world().replicas().getFirst())));
  }
}
