package network.superblock.service.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.signature.SigningKey;
import network.superblock.messages.Sender;
import network.superblock.testkit.TestNetwork;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

class RegistrationTest {

  private static final Sender SEQUENCER = new Sender.Sequencer(new ChainId(901));

  private final RegisteredKeys registry = new RegisteredKeys();
  private final SigningKey key = RegisteredKeys.newKey();

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void aSequencerSaysThatItsRollupIsNotRegisteredUntilItIs(CapturedOutput log) {
    var registration = new Registration(SEQUENCER, key, registry);
    var longWait = await().atMost(TestNetwork.TIMEOUT);
    registration.start();
    try {
      longWait.until(() -> log.getAll().contains("this rollup is not registered"));
      assertThat(registration.health().getStatus()).isEqualTo(Status.DOWN);

      registry.register(SEQUENCER, key, Long.MAX_VALUE);

      longWait.until(() -> log.getAll().contains("the registry holds this service's key now"));
      assertThat(registration.health().getStatus()).isEqualTo(Status.UP);
    } finally {
      registration.stop();
    }
  }

  @Test
  void aSequencerWithAnotherKeyNamesBoth() {
    var registered = RegisteredKeys.newKey();
    registry.register(SEQUENCER, registered, Long.MAX_VALUE);

    assertThat(new Registration(SEQUENCER, key, registry).fault().orElseThrow())
        .contains("with the key " + registered.address(), "signs with " + key.address());
  }

  @Test
  void aPublishersServiceNamesItsKeyAndItsRole() {
    var slots = Sender.parse("slot-service/a");

    assertThat(new Registration(slots, key, registry).fault().orElseThrow())
        .contains(key.address() + " is not registered for slot-service");
  }
}
