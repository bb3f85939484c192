package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import network.superblock.contracts.ReserveContract;

/**
 * The two reserves of the routed swappers at one moment. Amounts are in a token's smallest unit.
 *
 * @param gold takes the wrapper of A's gold, and pays B's own gold
 * @param ether takes B's ether, and pays the wrapper of A's
 * @param delivered the ether that these users have on A, where they began with none
 * @param unbacked by how much the supply of ether's wrapper has outgrown the locked ether since the
 *     opening
 * @param leftBehind what the route, these users and their executors hold on B, of all four tokens
 */
public record ReserveBooks(
    Ledger gold, Ledger ether, BigInteger delivered, BigInteger unbacked, BigInteger leftBehind) {

  /**
   * One reserve since its opening.
   *
   * @param gained how much its stock of the token that it takes has grown
   * @param lost how much its other stock has shrunk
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

  /** A broken xT may have paid on one rollup only, and the bridge is then off by just as much. */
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
