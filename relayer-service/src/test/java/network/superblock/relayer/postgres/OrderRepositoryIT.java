package network.superblock.relayer.postgres;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.XtId;
import network.superblock.relayer.RelayerApplication;
import network.superblock.relayer.postgres.OrderRepository.Status;
import network.superblock.service.postgres.JsonRows;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;

/** Order {@code n} has the user {@code n}. The tests use a real Postgres. */
@Tag("acceptance")
class OrderRepositoryIT {

  private static final ChainId CHAIN = new ChainId(1);
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String CALLER = "192.0.2.1";
  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(OrderRepositoryIT.class), RelayerApplication.NAME);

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
    assertThat(end(1, Status.WAITING)).isTrue();
    assertThat(start(1, 2, 2)).isTrue();

    assertThat(end(1, Status.WAITING)).as("late news of the first xT").isFalse();
    assertThat(end(2, Status.COMMITTED)).isTrue();
    assertThat(start(1, 3, 3)).isFalse();
  }

  @Test
  void findsAnOrderByItsIdOrByItsStatusAndAge() {
    start(1, 1, 1);
    start(2, 2, 2);
    end(2, Status.WAITING);
    var waiting =
        new OrderRepository.OrderRow(
            AbiWord.of(2),
            CALLER,
            address(2),
            true,
            1,
            "{}",
            Status.WAITING,
            address(2),
            xt(2),
            "{}",
            NOW,
            NOW);

    assertThat(orders.findById(waiting.id()).block()).isEqualTo(waiting);
    assertThat(waitingBefore(NOW.plusSeconds(1))).containsExactly(waiting);
    assertThat(waitingBefore(NOW)).isEmpty();
  }

  @Test
  void aKeyCarriesOneXtAtATime() {
    start(1, 1, 1);
    assertThatThrownBy(() -> start(2, 1, 2)).isInstanceOf(DuplicateKeyException.class);
    end(1, Status.COMMITTED);
    assertThat(start(2, 1, 2)).isTrue();
  }

  private Iterable<OrderRepository.OrderRow> waitingBefore(Instant time) {
    return orders
        .findTop1000ByStatusAndChangedAtBeforeOrderByChangedAt(Status.WAITING, time)
        .toIterable();
  }

  private boolean start(int order, int key, int xt) {
    return requireNonNull(
        orders
            .start(
                AbiWord.of(order),
                CALLER,
                CHAIN,
                address(order),
                BigDecimal.ZERO,
                "{}",
                address(key),
                xt(xt),
                "{}",
                true,
                NOW)
            .block());
  }

  private boolean end(int xt, Status status) {
    var aborts = status == Status.WAITING ? 1 : 0;
    return requireNonNull(
        orders.end(new JsonRows(List.of(xt(xt))), status, aborts, NOW).hasElements().block());
  }

  private static Address address(int n) {
    return Address.fromHex("0x%040x".formatted(n));
  }

  private static XtId xt(int n) {
    return XtId.fromHex("0x%064x".formatted(n));
  }
}
