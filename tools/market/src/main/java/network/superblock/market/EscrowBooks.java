package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;
import network.superblock.market.Trade.Outcome;

/**
 * A snapshot of the simulated market's on-chain orders, as rollup A's canonical chain has them.
 * Amounts are in the smallest unit of a user's input, which is ether or a token.
 */
public record EscrowBooks(List<User> users) {

  public static final EscrowBooks NONE = new EscrowBooks(List.of());

  /**
   * A user who spends its input on nothing but on-chain orders.
   *
   * @param spent the decrease in its balance, apart from the gas that it has paid
   */
  public record User(Address address, BigInteger spent, List<Order> orders) {}

  /**
   * An order whose opening transaction the user has signed, and how often each of its events is in
   * the chain.
   *
   * @param told what the user has learnt; empty while it waits
   * @param held the balance of its escrow
   */
  public record Order(
      Hash32 id,
      long amount,
      long refundFee,
      boolean missesMinimum,
      Optional<Outcome> told,
      int opens,
      int fills,
      int refunds,
      BigInteger held) {

    private void check(List<String> faults) {
      var history =
          "order %s was opened %d, filled %d and refunded %d times"
              .formatted(id, opens, fills, refunds);
      if (opens > 1 || fills + refunds != opens) {
        faults.add(history);
      }
      if (told.equals(Optional.of(Outcome.COMMITTED)) != (fills > 0)
          || told.equals(Optional.of(Outcome.FAILED)) != (refunds > 0)) {
        faults.add(
            "%s, but its user was told %s"
                .formatted(history, told.map(Outcome::name).orElse("nothing")));
      }
      if (missesMinimum && fills > 0) {
        faults.add("order %s was filled below its minimum".formatted(id));
      }
      if (held.signum() != 0) {
        faults.add("the escrow of order %s holds %d".formatted(id, held));
      }
    }
  }

  /** Returns the orders of all users. */
  public List<Order> orders() {
    return users.stream().flatMap(it -> it.orders().stream()).toList();
  }

  /**
   * Describes each order that did not end exactly once, and each balance that its orders do not
   * explain.
   */
  List<String> faults() {
    var faults = new ArrayList<String>();
    for (var user : users) {
      user.orders().forEach(order -> order.check(faults));
      var owed =
          user.orders().stream()
              .mapToLong(it -> it.fills() * it.amount() + it.refunds() * it.refundFee())
              .sum();
      if (!user.spent().equals(BigInteger.valueOf(owed))) {
        faults.add(
            "user %s has spent %d, but its fills and refunds make that %d"
                .formatted(user.address(), user.spent(), owed));
      }
    }
    return faults;
  }
}
