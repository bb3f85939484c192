package network.superblock.market;

import static network.superblock.market.Trade.Outcome.COMMITTED;
import static network.superblock.market.Trade.Outcome.FAILED;
import static network.superblock.market.Trade.Outcome.REFUSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.market.EscrowBooks.Order;
import org.junit.jupiter.api.Test;

/** Each order has an amount of 100, and a refund fee of 1. */
class EscrowBooksTest {

  @Test
  void aFillCostsTheAmountARefundItsFeeAndAnOrderThatNeverOpenedNothing() {
    assertThat(
            faults(101, order(COMMITTED, 1, 1, 0), order(FAILED, 1, 0, 1), order(REFUSED, 0, 0, 0)))
        .isEmpty();
  }

  @Test
  void anOrderMustEndExactlyOnce() {
    assertThat(faults(200, order(COMMITTED, 1, 2, 0)))
        .singleElement()
        .asString()
        .contains("filled 2");
    assertThat(faults(2, order(FAILED, 1, 0, 2))).singleElement().asString().contains("refunded 2");
    assertThat(faults(101, order(COMMITTED, 1, 1, 1)))
        .first()
        .asString()
        .endsWith("filled 1 and refunded 1 times");
    assertThat(faults(0, order(REFUSED, 1, 0, 0)))
        .singleElement()
        .asString()
        .contains("opened 1, filled 0");
  }

  @Test
  void theUserMustBeToldWhatTheChainDid() {
    assertThat(faults(1, order(COMMITTED, 1, 0, 1)))
        .singleElement()
        .asString()
        .endsWith("told COMMITTED");
    assertThat(faults(100, order(FAILED, 1, 1, 0)))
        .singleElement()
        .asString()
        .endsWith("told FAILED");
  }

  @Test
  void aRefundMustReachTheUserAndLeaveNothingInEscrow() {
    var kept =
        new Order(Hash32.ZERO, 100, 1, true, Optional.of(FAILED), 1, 0, 1, BigInteger.valueOf(99));

    assertThat(faults(100, kept))
        .zipSatisfy(
            List.of("holds 99", "has spent 100"),
            (fault, part) -> assertThat(fault).contains(part));
  }

  @Test
  void anOrderMustNotRunBelowItsMinimum() {
    var filled =
        new Order(Hash32.ZERO, 100, 1, true, Optional.of(COMMITTED), 1, 1, 0, BigInteger.ZERO);

    assertThat(faults(100, filled)).singleElement().asString().contains("below its minimum");
  }

  private static Order order(Trade.Outcome told, int opens, int fills, int refunds) {
    return new Order(
        Hash32.ZERO, 100, 1, false, Optional.of(told), opens, fills, refunds, BigInteger.ZERO);
  }

  private static List<String> faults(long spent, Order... orders) {
    var user = new EscrowBooks.User(Address.ZERO, BigInteger.valueOf(spent), List.of(orders));
    var escrows = new EscrowBooks(List.of(user));
    return new Books(List.of(), List.of(), List.of(), Map.of(), Optional.empty(), escrows).faults();
  }
}
