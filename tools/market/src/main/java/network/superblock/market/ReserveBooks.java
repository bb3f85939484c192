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
 * @param unbacked the growth of the wrapped ether's supply beyond the locked ether since setup
 * @param leftBehind the sum of all four tokens left on B with users or intermediary contracts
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
   * Lists balance errors in the contracts that convert between bridged and native tokens. Unbacked
   * wrapped ether is tolerated if some xT is known to have run on only one rollup.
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
