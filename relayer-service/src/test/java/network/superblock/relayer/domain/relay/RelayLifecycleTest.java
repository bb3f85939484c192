package network.superblock.relayer.domain.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import network.superblock.relayer.domain.relay.RelayLifecycle.Effect;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RelayLifecycleTest {

  private static final Relay.Xt XT = new Relay.Xt(new XtId(AbiWord.of(2)), Address.ZERO);
  private static final RelayEvent SIGNED =
      new RelayEvent.Signed(XT, Map.of(new ChainId(1), Wei.of(9)));
  private static final RelayEvent NONCE_IS_NEXT = new RelayEvent.NonceRead(7);

  private Instant now = Instant.EPOCH;
  private Relay relay = received(Relay.Kind.SPONSORED);

  @ParameterizedTest
  @EnumSource
  void waitingIsNoFaultAndCostsNothing(Relay.Kind kind) {
    relay = received(kind);
    for (var status : List.of(StatusName.EXPIRED, StatusName.CANCELLED, StatusName.REPLACED)) {
      assertThat(on(SIGNED)).isEqualTo(Effect.SUBMIT);
      on(status);
      assertThat(relay.cost()).isEmpty();
      assertThat(poll()).isEqualTo(Effect.SIGN);
    }
    on(SIGNED);
    on(new RelayEvent.NotAdmitted());
    assertThat(relay.aborts()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"ORDER, NONE", "SPONSORED, FORWARD"})
  void anAbortIsRetriedOnceAfterADelay(Relay.Kind kind, Effect last) {
    relay = received(kind);
    for (var expected : List.of(Effect.SIGN, last)) {
      on(SIGNED);
      on(StatusName.ABORTED);
      assertThat(poll()).isEqualTo(Effect.NONE);
      now = now.plus(RelayLifecycle.RETRY_DELAY);
      assertThat(poll()).isEqualTo(expected);
    }
    assertThat(relay.isOpen()).isEqualTo(relay.isSponsored());
  }

  @ParameterizedTest
  @EnumSource(names = {"ABORTED", "EXPIRED"})
  void theFillOfAnOnchainOrderEndsWithItsXt(StatusName status) {
    var request = received(Relay.Kind.ORDER).request();
    relay = RelayLifecycle.receiveFill(request, "caller", Optional.empty(), now);
    assertThat(on(SIGNED)).isEqualTo(Effect.SUBMIT);
    on(status);
    now = now.plus(RelayLifecycle.RETRY_DELAY);

    assertThat(poll()).isEqualTo(Effect.NONE);
    assertThat(relay.isOpen()).isFalse();
  }

  @Test
  void aTransactionHasAMinuteToCrossOnceItsNonceIsNext() {
    now = now.plusSeconds(600);
    assertThat(on(new RelayEvent.NonceRead(6))).isEqualTo(Effect.NONE);
    assertThat(poll()).isEqualTo(Effect.SIGN);
    now = now.plusSeconds(45);
    assertThat(poll()).isEqualTo(Effect.SIGN);
    now = now.plusSeconds(15);
    assertThat(poll()).isEqualTo(Effect.FORWARD);

    on(new RelayEvent.NotForwarded());
    assertThat(relay.isHeld()).isTrue();
    now = now.plusSeconds(3_600);
    on(new RelayEvent.NotForwarded());
    assertThat(relay.isOpen()).isFalse();
  }

  @Test
  void aTransactionWhoseNonceIsUsedEnds() {
    on(new RelayEvent.NonceRead(8));

    assertThat(relay.isOpen()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUED", "STARTED", "COMMITTED", "INCLUDED"})
  void aTransactionWhoseXtMayCommitNeverGoesToTheMempool(StatusName status) {
    on(SIGNED);
    now = now.plusSeconds(86_400);

    assertThat(List.of(on(status), on(status), poll())).doesNotContain(Effect.FORWARD, Effect.SIGN);
    assertThat(relay.isHeld()).isTrue();
  }

  @Test
  void aReplacedTransactionKeepsItsKeyAndCostUntilTheQueueHasDecided() {
    on(SIGNED);
    assertThat(on(new RelayEvent.Replaced())).isEqualTo(Effect.CANCEL);
    assertThat(on(StatusName.QUEUED))
        .as("the first cancellation was lost")
        .isEqualTo(Effect.CANCEL);
    on(StatusName.CANCELLING);
    assertThat(relay.state()).isInstanceOf(Relay.InFlight.class);
    var withdrawing = relay;

    on(StatusName.CANCELLED);
    assertThat(relay.cost()).isEmpty();
    assertThat(relay.isOpen()).isFalse();

    relay = withdrawing;
    on(StatusName.COMMITTED);
    assertThat(relay.cost()).isNotEmpty();
    assertThat(relay.isHeld()).isTrue();
  }

  @Test
  void aWaitingTransactionThatIsReplacedEndsWithoutACancellation() {
    assertThat(on(new RelayEvent.Replaced())).isEqualTo(Effect.NONE);

    assertThat(relay.isOpen()).isFalse();
  }

  @Test
  void anXtThatTheQueueHasForgottenIsSubmittedAgainOnlyIfItIsStillWanted() {
    on(SIGNED);
    var relaying = relay;
    assertThat(on(new RelayEvent.Unknown())).isEqualTo(Effect.SUBMIT);

    on(new RelayEvent.Replaced());
    assertThat(on(new RelayEvent.Unknown())).isEqualTo(Effect.NONE);
    assertThat(relay.isOpen()).isFalse();
    assertThat(relay.cost()).isEmpty();

    relay = relaying;
    on(StatusName.COMMITTED);
    assertThat(on(new RelayEvent.Unknown())).isEqualTo(Effect.NONE);
    assertThat(relay.isOpen()).isFalse();
    assertThat(relay.cost()).as("a committed xT has cost something").isNotEmpty();
  }

  private Effect poll() {
    return on(relay.isSponsored() ? NONCE_IS_NEXT : new RelayEvent.Polled());
  }

  private Effect on(StatusName status) {
    return on(new RelayEvent.Reported(status));
  }

  private Effect on(RelayEvent event) {
    var step = RelayLifecycle.on(relay, event, now);
    relay = step.relay();
    return step.effect();
  }

  private static Relay received(Relay.Kind kind) {
    var request =
        new Relay.Request(AbiWord.of(1), kind, new ChainId(1), Address.ZERO, BigInteger.valueOf(7));
    return RelayLifecycle.receive(request, "caller", Optional.empty(), Instant.EPOCH);
  }
}
