package network.superblock.xtqueue;

import static network.superblock.protocol.queue.StatusName.QUEUED;
import static network.superblock.testkit.ProblemAssertions.assertRefused;
import static network.superblock.testkit.TestNetwork.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import network.superblock.protocol.message.XtCancellation;
import network.superblock.protocol.queue.XtTraffic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;

/** No xT starts unless the registry's switch is known to be open. */
@Timeout(240)
@Tag("acceptance")
class HaltSwitchIT {

  private final QueueScene scene = QueueScene.shared();

  @AfterEach
  void clear() {
    scene.registry.traffic = XtTraffic.OPEN;
    scene.clear();
  }

  @Test
  void aQueueWithoutASwitchDoesNotStart() {
    assertThatThrownBy(scene.registry.queueWithoutHaltSwitch(scene.network, "other")::start)
        .rootCause()
        .isInstanceOf(NoSuchBeanDefinitionException.class)
        .hasMessageContaining(XtHaltSwitch.class.getName());
  }

  @Test
  void anXtWaitsUntilTheSwitchIsRead() {
    scene.registry.traffic = XtTraffic.NOT_READ_YET;
    var xt = scene.submitted(91);
    var cancelled = scene.submitted(92);
    // The leader looks for offers after it has applied the first slot, and before the second.
    scene.nextSlot();
    scene.nextSlot();

    scene.cancel(cancelled);
    scene.publisher.takeOffers();
    assertThat(scene.publisher.offered()).isEmpty();

    set(XtTraffic.OPEN);
    scene.awaitOffer(xt);
  }

  @Test
  void aHaltCancelsTheOffersAndRefusesNewXts() {
    var xt = scene.submitted(93);
    scene.awaitOffer(xt);

    set(XtTraffic.HALTED);

    var cancellation = new XtCancellation(scene.publisher.slot(), xt);
    await().atMost(TIMEOUT).until(() -> scene.publisher.poll().contains(cancellation));
    assertThat(scene.client.xts().get(xt).status()).isEqualTo(QUEUED);
    var refused = new Wallet(94).xt(Wallet.A, Wallet.B);
    assertRefused(() -> scene.client.submit(refused), 503, "admission-paused");
  }

  /** The leader looks at the switch each second. */
  private void set(XtTraffic traffic) {
    scene.registry.traffic = traffic;
    scene.network.clock().advance(Duration.ofSeconds(1));
  }
}
