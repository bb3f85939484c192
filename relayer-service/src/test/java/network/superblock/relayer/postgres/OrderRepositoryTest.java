package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Instant;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.relayer.RelayerApplication;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.relayer.postgres.OrderRepository.UserCredit;
import network.superblock.relayer.postgres.OrderRepository.UserHistory;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;

/** Order {@code n} has the user {@code n} unless it names one. The tests use a real Postgres. */
class OrderRepositoryTest {

  private static final ChainId CHAIN = new ChainId(1);
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String CALLER = "192.0.2.1";
  private static final long LIMITS = 300;
  private static final long USED = 200;
  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(OrderRepositoryTest.class), RelayerApplication.NAME);

  private final OrderRepository orders = DATABASE.of(OrderRepository.class);

  @BeforeAll
  static void migrate() {
    DATABASE.migrateTo("latest");
  }

  @BeforeEach
  void empty() {
    DATABASE.client().sql("DELETE FROM relayed_order").then().block();
  }

  @Test
  void anOrderGetsItsNextXtOnlyAfterTheLastHasFailed() {
    assertThat(start(1, 1, 1)).isTrue();
    assertThat(start(1, 2, 2)).isFalse();
    assertThat(end(1, 1, Status.WAITING)).isTrue();
    assertThat(start(1, 2, 2)).isTrue();

    assertThat(end(1, 1, Status.WAITING)).as("late news of the first xT").isFalse();
    assertThat(end(1, 2, Status.COMMITTED)).isTrue();
    assertThat(start(1, 3, 3)).isFalse();
  }

  @Test
  void findsAnOrderByItsIdOrByItsStatusAndAge() {
    start(1, 1, 1);
    start(2, 2, 2);
    end(2, 2, Status.WAITING);
    var waiting =
        new OrderRepository.OrderRow(
            AbiWord.of(2), CALLER, "{}", Status.WAITING, address(2), xt(2), "{}", NOW, NOW);

    assertThat(orders.findById(waiting.id()).block()).isEqualTo(waiting);
    assertThat(waitingBefore(NOW.plusSeconds(1))).containsExactly(waiting);
    assertThat(waitingBefore(NOW)).isEmpty();
  }

  @Test
  void aKeyCarriesOneXtAtATime() {
    start(1, 1, 1);
    assertThatThrownBy(() -> start(2, 1, 2)).isInstanceOf(DuplicateKeyException.class);
    end(1, 1, Status.COMMITTED);
    assertThat(start(2, 1, 2)).isTrue();
  }

  @Test
  void aNewUserInheritsTheRecentAbortsOfItsCallerLessTheCommits() {
    for (var n = 1; n <= 4; n++) {
      start(n, n, n);
      end(n, n, n == 1 ? Status.COMMITTED : Status.WAITING);
    }
    var before = NOW.minusSeconds(1);
    assertThat(history(CALLER, 9, before)).isEqualTo(new UserHistory(0, 0, 0, 2));
    assertThat(history(CALLER, 9, NOW)).isEqualTo(new UserHistory(0, 0, 0, 0));
    assertThat(history("192.0.2.2", 2, before)).isEqualTo(new UserHistory(1, 1, 1, 0));
  }

  @Test
  void aUserEarnsTheGasThatItUsedAndLosesTheStakeOfEachXtThatFails() {
    start(1, 1, 1, 1, 0);
    assertThat(creditOf(CALLER)).isEqualTo(UserCredit.NONE);
    end(1, 1, Status.COMMITTED);
    assertThat(creditOf(CALLER).mayCoverNext()).isFalse();
    start(2, 1, 1, 2, 0);
    end(2, 2, Status.COMMITTED);
    assertThat(creditOf(CALLER).mayCoverNext()).isTrue();

    start(3, 1, 1, 3, 100);
    assertThat(creditOf(CALLER)).isEqualTo(new UserCredit(2 * USED - 100, LIMITS));
    end(3, 3, Status.WAITING);
    start(3, 1, 1, 4, 50);
    end(3, 4, Status.COMMITTED);
    assertThat(creditOf(CALLER).gas()).isEqualTo(3 * USED - 100);
  }

  @Test
  void aStrangerCannotPostOrdersOnAUsersCredit() {
    start(1, 1, 1);
    end(1, 1, Status.COMMITTED);

    assertThat(creditOf(CALLER).gas()).isEqualTo(USED);
    assertThat(creditOf("192.0.2.2")).isEqualTo(UserCredit.NONE);
  }

  private Iterable<OrderRepository.OrderRow> waitingBefore(Instant time) {
    return orders
        .findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(Status.WAITING, time)
        .toIterable();
  }

  private UserCredit creditOf(String caller) {
    return orders.creditOf(caller, address(1)).blockOptional().orElse(UserCredit.NONE);
  }

  private boolean start(int order, int key, int xt) {
    return start(order, order, key, xt, 0);
  }

  private boolean start(int order, int user, int key, int xt, long stake) {
    return requireNonNull(
        orders
            .start(
                AbiWord.of(order),
                CALLER,
                CHAIN,
                address(user),
                BigDecimal.valueOf(order - user),
                "{}",
                address(key),
                xt(xt),
                "{}",
                LIMITS,
                stake,
                NOW)
            .block());
  }

  private boolean end(int order, int xt, Status status) {
    var aborts = status == Status.WAITING ? 1 : 0;
    return requireNonNull(orders.end(AbiWord.of(order), xt(xt), status, aborts, USED, NOW).block());
  }

  private UserHistory history(String caller, int user, Instant since) {
    return requireNonNull(
        orders
            .historyOf(caller, address(user), CHAIN, BigDecimal.ZERO, AbiWord.of(0), since)
            .block());
  }

  private static Address address(int n) {
    return Address.fromHex("0x%040x".formatted(n));
  }

  private static XtId xt(int n) {
    return XtId.fromHex("0x%064x".formatted(n));
  }
}
