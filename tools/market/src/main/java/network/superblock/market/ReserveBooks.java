package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.ReserveContract;

/**
 * A snapshot of the two contracts that exchange bridged tokens for rollup B's native ones in the
 * simulated market. Amounts are in a token's smallest unit.
 *
 * @param gold the contract that takes rollup A's wrapped test token and pays B's native one
 * @param ether the contract that takes B's ether and pays A's wrapped ether
 * @param delivered the ether that the users have received on A
 * @param unbacked the wrapped ether minted since setup for which no ether is locked
 * @param leftBehind the total of these tokens that users or intermediary contracts still hold on B
 */
public record ReserveBooks(
    Ledger gold, Ledger ether, BigInteger delivered, BigInteger unbacked, BigInteger leftBehind) {

  /**
   * The activity, since deployment, of a contract that converts bridged and native tokens.
   *
   * @param gained the increase in its balance of the input token
   * @param lost the decrease in its balance of the output token
   */
  public record Ledger(
      List<ReserveContract.Exchanged> exchanges, BigInteger gained, BigInteger lost) {

    private void check(String name, List<String> faults) {
      var taken = BigInteger.ZERO;
      var owed = BigInteger.ZERO;
      for (var each : exchanges) {
        taken = taken.add(each.taken());
        owed = owed.add(BigInteger.valueOf(RoutedPool.lessFee(each.taken().longValueExact())));
      }
      if (!gained.equals(taken) || !lost.equals(owed)) {
        faults.add(
            "the %s reserve has gained %d and lost %d, but its exchanges make that %d and %d"
                .formatted(name, gained, lost, taken, owed));
      }
    }
  }

  /**
   * Lists balance errors in the contracts that convert between bridged and native tokens.
   *
   * @param anXtIsBroken whether some xT ran on only one rollup, which excuses unbacked wrapped
   *     ether
   */
  List<String> faults(boolean anXtIsBroken) {
    var faults = new ArrayList<String>();
    gold.check("gold", faults);
    ether.check("ether", faults);
    var excused = anXtIsBroken ? unbacked : BigInteger.ZERO;
    if (!unbacked.equals(excused)) {
      faults.add("the wrapper of ether is off by " + unbacked);
    }
    if (!delivered.equals(ether.lost().add(excused))) {
      faults.add(
          "users have got %d wei, and the reserve has paid %d".formatted(delivered, ether.lost()));
    }
    if (leftBehind.signum() != 0) {
      faults.add("routes have left %d behind".formatted(leftBehind));
    }
    return faults;
  }
}
