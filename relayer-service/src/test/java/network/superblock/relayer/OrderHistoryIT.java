package network.superblock.relayer;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.superblock.api.order.OrderReport;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.relayer.domain.escrow.EscrowedOrder;
import network.superblock.relayer.postgres.OnchainOrderRepository;
import network.superblock.relayer.postgres.OrderHistory;
import network.superblock.relayer.postgres.RelayRepository;
import network.superblock.relayer.postgres.RelayerStore;
import network.superblock.service.postgres.TestRepositories;
import network.superblock.testkit.SharedPostgres;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reads a user's orders from tables with many rows, which a04d7be7 has written. */
@Tag("acceptance")
class OrderHistoryIT {

  private static final Instant END = Samples.NOW.plus(Duration.ofDays(9));

  /**
   * One row in 100 belongs to the user. Each on-chain order has a relay, and the other relays are
   * signed.
   */
  private static final String FILL =
      """
      CREATE TEMPORARY VIEW numbers AS SELECT n, decode(lpad(to_hex(n), 64, '0'), 'hex') AS id,
        decode(lpad(to_hex(n %% 101), 40, '0'), 'hex') AS account, '%s'::timestamptz + n / 4 * interval '1s' AS at
        FROM generate_series(1, 20000) n;
      INSERT INTO relay SELECT id, 'ORDER', 901, account, n, 1, '', 'COMMITTED', false, 0, '{}',
        at, at + n %% 2 * interval '1h', NULL, account, id, at, '', '' FROM numbers;
      INSERT INTO onchain_order SELECT id, 901, account, account, at, account, 0, true,
        CASE n WHEN 2 THEN 'ABANDONED' WHEN 4 THEN 'REFUNDED' ELSE 'FILLED' END, CASE n WHEN 4 THEN at END,
        0, NULL, id, n, '', NULL, NULL, at FROM numbers WHERE n %% 2 = 0;
      DELETE FROM relay WHERE nonce IN (2, 4);
      DROP VIEW numbers
      """
          .formatted(Samples.NOW);

  @AutoClose
  private static final TestRepositories DATABASE =
      new TestRepositories(
          SharedPostgres.databaseOf(OrderHistoryIT.class), RelayerApplication.NAME);

  private final OrderHistory history = DATABASE.of(OrderHistory.class);
  private final OnchainOrderRepository orders = DATABASE.of(OnchainOrderRepository.class);
  private final RelayRepository relays = DATABASE.of(RelayRepository.class);

  @BeforeAll
  static void fill() {
    DATABASE.migrateTo("1.3");
    DATABASE.execute(FILL);
    DATABASE.migrateTo("latest");
    DATABASE.execute("ANALYZE");
  }

  @Test
  void pagesListEachOrderOfBothKindsOnceAndReadOnlyTheirOwnRows() {
    var user = Samples.address(7);
    var found = new ArrayList<OrderHistory.Entry>();
    for (var page = history.ofUser(user, END, Hash32.ZERO, 50);
        found.addAll(page.toStream().toList()); ) {
      assertThat(DATABASE.rowsReadBy(page)).isLessThan(300);
      page = history.ofUser(user, found.getLast().at(), found.getLast().id(), 50);
    }

    var numbers = IntStream.iterate(7, n -> n <= 20_000, n -> n + 101).boxed().toList().reversed();
    assertThat(found)
        .map(OrderHistory.Entry::id)
        .isEqualTo(numbers.stream().map(AbiWord::of).toList());
    assertThat(found).map(OrderHistory.Entry::kind).contains(OrderReport.OrderKind.values());
  }

  @Test
  void aStartReadsOnlyTheOpenRowsAndLooksAgainAtAbandonedAndReopenedOrders() {
    for (var read :
        List.of(
            orders.open(),
            relays.current(END),
            relays.openVersions(),
            orders.refundedAfter(Samples.A, 0))) {
      assertThat(DATABASE.rowsReadBy(read)).isLessThan(100);
    }
    assertThat(new RelayerStore(relays, orders).load(END).orders())
        .map(EscrowedOrder::state)
        .hasSize(2)
        .hasOnlyElementsOfType(EscrowedOrder.Refunding.class);
  }
}
