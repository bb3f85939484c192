package network.superblock.blockstore;

import static network.superblock.blockstore.TestStore.A;
import static network.superblock.blockstore.TestStore.PARTNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.micrometer.core.instrument.MeterRegistry;
import network.superblock.messages.Sender;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.service.clock.ManualClock;
import network.superblock.testkit.RunningService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A store whose clock is wrong validates as any other: what a block must hold, the slot topic says.
 */
@Timeout(300)
@Tag("acceptance")
class WrongClockIT {

  private final TestStore store = TestStore.shared();
  private final TestRollup a = store.rollup(A);
  private final TestRollup partner = store.rollup(PARTNER);
  private final TestPublisher publisher = store.publisher;

  @BeforeEach
  void stop() {
    store.stop();
  }

  @AfterEach
  void start() {
    store.start();
  }

  @Test
  void validatesAsAlways() {
    var now = store.network.clock().instant();
    var wrong = new ManualClock(now.plusSeconds(2));
    try (var replica = store.replica("b").withClock(wrong).start()) {
      var ahead = replica.getBean(MeterRegistry.class).find("superblock.clock.ahead");
      validates("ahead");
      assertThat(RunningService.of(replica).client().actuator().metric("superblock.clock").value())
          .as("the time that doctor compares")
          .isCloseTo(wrong.millis() / 1000.0, within(0.01));
      assertThat(ahead.timers()).isEmpty();

      wrong.set(now.minusSeconds(2));
      validates("behind");
      assertThat(ahead.timers())
          .as("whoever is behind finds that all others are ahead")
          .extracting(timer -> timer.getId().getTag("sender"))
          .contains("slot-service/a", new Sender.Sequencer(A).id());
    }
  }

  private void validates(String name) {
    publisher.open();
    var xt = TestRollup.xt(name, a, partner);
    var instance = publisher.start(xt);
    var candidate = a.next().holding(xt).ended().seal();
    store.vote(instance, 1, candidate);
    assertThat(store.verdicts.on(candidate)).isInstanceOf(CandidateAccepted.class);
    publisher.abort(instance, xt);
    var block = a.moveOn(name);
    store.submit(block);
    assertThat(store.verdicts.on(block)).isInstanceOf(Accepted.class);
  }
}
