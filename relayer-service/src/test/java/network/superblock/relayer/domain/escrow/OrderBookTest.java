package network.superblock.relayer.domain.escrow;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.relayer.domain.keys.KeyBalances;
import network.superblock.relayer.domain.keys.KeyPool;
import network.superblock.relayer.domain.relay.Outcome;
import network.superblock.relayer.domain.relay.RelayLifecycle;
import network.superblock.relayer.domain.terms.Failure;
import network.superblock.relayer.domain.terms.Failure.Delay;
import network.superblock.relayer.domain.terms.Terms;
import org.junit.jupiter.api.Test;

class OrderBookTest {

  private static final ChainId CHAIN = new ChainId(1);
  private static final Instant NOW = Instant.EPOCH;
  private static final Terms TERMS =
      new Terms(List.of(CHAIN), Address.ZERO, Map.of(), false, Wei.of(1), Wei.ZERO, Duration.ZERO);

  private final List<EscrowEffect> effects = new ArrayList<>();
  private final OrderBook book =
      new OrderBook(
          CHAIN,
          TERMS,
          new KeyPool(TERMS, new KeyBalances(List.of(Address.ZERO), Map.of())),
          effects::add);
  private long ids;

  @Test
  void aRetryGoesBeforeAnotherUsersThousandNewOrders() {
    open(1, 1);
    book.attemptEnded(next(NOW).getFirst(), failed(Delay.NO_RESPONSE), NOW);
    open(2, 1_000);

    assertThat(next(NOW.plus(RelayLifecycle.RETRY_DELAY))).contains(AbiWord.of(1)).hasSize(3);
  }

  @Test
  void aFullQueueGetsFourAttemptsInAQuarterOfASecondHoweverManyOrdersWait() {
    IntStream.range(0, 500).forEach(user -> open(user, 1));

    next(NOW).forEach(id -> book.attemptEnded(id, failed(Delay.OVERLOADED), NOW));

    assertThat(next(NOW.plusMillis(249))).isEmpty();
    assertThat(next(NOW.plusMillis(250))).hasSize(4);
  }

  @Test
  void itIsBehindWhileANewUserHasWaitedForTwoSeconds() {
    IntStream.range(0, 5).forEach(user -> open(user, 1));
    var running = next(NOW);
    var later = NOW.plusMillis(2_001);

    assertThat(book.isBehind(NOW.plusSeconds(2))).isFalse();
    assertThat(book.isBehind(later)).isTrue();
    book.attemptEnded(running.getFirst(), failed(Delay.NO_RESPONSE), later);
    assertThat(next(later)).hasSize(1);
    assertThat(book.isBehind(later)).isFalse();
  }

  @Test
  void itIsBehindWhileTheQueueRefusesEverybody() {
    open(1, 1);
    book.attemptEnded(next(NOW).getFirst(), failed(Delay.OVERLOADED), NOW);
    assertThat(next(NOW)).isEmpty();

    assertThat(book.isBehind(NOW.plusSeconds(2))).isTrue();
    assertThat(book.isBehind(NOW.plusSeconds(3))).isFalse();
  }

  @Test
  void neitherFailingOrdersNorAFewUsersManyOrdersPutItBehind() {
    IntStream.range(0, 4).forEach(user -> open(user, 1));
    next(NOW).forEach(id -> book.attemptEnded(id, failed(Delay.NO_RESPONSE), NOW));
    IntStream.range(4, 20).forEach(user -> open(user, 100));
    assertThat(next(NOW.plus(RelayLifecycle.RETRY_DELAY))).hasSize(4);

    assertThat(book.isBehind(NOW.plusSeconds(60))).isFalse();
  }

  @Test
  void beyondItsCapacityItDropsTheOrdersOfTheUserWithTheMost() {
    open(1, OrderBook.CAPACITY * 11 / 10);
    open(2, 1);

    assertThat(effects.stream().filter(EscrowEffect.Forget.class::isInstance).collect(toSet()))
        .hasSize(OrderBook.CAPACITY / 10 + 1)
        .doesNotContain(new EscrowEffect.Forget(AbiWord.of(ids)));
  }

  private static Outcome failed(Delay delay) {
    return new Outcome.Failed(new Failure.Delayed(delay, "Later"));
  }

  private List<Hash32> next(Instant now) {
    book.startDue(now);
    return Stream.generate(book::nextFill)
        .takeWhile(Optional::isPresent)
        .map(it -> it.orElseThrow().request().id())
        .toList();
  }

  private void open(int user, int count) {
    var account = Address.fromHex("0x%040x".formatted(user));
    var deadline = NOW.plusSeconds(600);
    var opened =
        IntStream.range(0, count)
            .mapToObj(_ ->
                new EscrowedOrder.Deposit(
                    AbiWord.of(++ids),
                    CHAIN,
                    Address.ZERO,
                    account,
                    deadline,
                    Address.ZERO,
                    BigInteger.ZERO,
                    true,
                    1))
            .map(it ->
                new EscrowInput.Opened(it, Hash32.ZERO, Bytes.EMPTY, Optional.empty(), false));
    book.on(new EscrowInput.BlocksRead(opened.toList(), List.of()), NOW);
  }
}
