package network.superblock.market;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.queue.StatusName;

/**
 * A snapshot of the simulated market's xTs and token balances, for checking atomicity.
 *
 * @param xts the xTs of the users and the relayer that the queue knows
 * @param trades the outcomes reported to users
 * @param strays bridge transactions (lock, release, mint, burn) that are not a leg of {@code xts}
 * @param backing each token's collateral, by home chain
 * @param reserves empty if no user swaps through the reserve contracts
 * @param escrows the orders that users have opened on chain
 */
public record Books(
    List<BookedXt> xts,
    List<Trade> trades,
    List<BookedXt.Leg> strays,
    Map<ChainId, Backing> backing,
    Optional<ReserveBooks> reserves,
    EscrowBooks escrows) {

  /**
   * Three amounts of one bridged token that must be equal.
   *
   * @param held the bridge's token balance on the home chain
   * @param locked the locked amount in that bridge's own accounting
   * @param wrapped the wrapped token's supply on the other rollup
   */
  public record Backing(BigInteger held, BigInteger locked, BigInteger wrapped) {}

  /** Returns the committed xTs, including those with a leg that will never execute. */
  public List<BookedXt> committed() {
    return xts.stream().filter(xt -> xt.status().wasCommitted()).toList();
  }

  public List<BookedXt> broken() {
    return xts.stream().filter(xt -> xt.status() == StatusName.BROKEN).toList();
  }

  /**
   * Describes each atomicity violation, including committed xTs that some rollup has not yet put
   * into a block.
   *
   * <p>An xT that the network itself reports as partly executed ({@link #broken}) is not listed,
   * nor is its effect on token supplies. The caller must decide whether such an xT is acceptable.
   */
  public List<String> faults() {
    var faults = new ArrayList<String>();
    checkBacking(faults);
    xts.forEach(xt -> check(xt, faults));
    strays.forEach(leg -> faults.add("no known xT holds " + leg));
    checkTrades(faults);
    reserves.ifPresent(it -> faults.addAll(it.faults(!broken().isEmpty())));
    faults.addAll(escrows.faults());
    return faults;
  }

  private void checkBacking(List<String> faults) {
    backing.forEach((home, token) -> {
      if (!token.held().equals(token.locked())) {
        faults.add(
            "the bridge of rollup %s holds %d, and has locked %d"
                .formatted(home, token.held(), token.locked()));
      }
      var surplus = token.wrapped().subtract(token.held());
      var unexplained =
          broken().stream().map(xt -> xt.paidOut(home)).reduce(surplus, BigInteger::subtract);
      if (unexplained.signum() != 0) {
        faults.add("the wrapper of rollup %s's token is off by %d".formatted(home, unexplained));
      }
    });
  }

  private static void check(BookedXt xt, List<String> faults) {
    var name = "xT %s is %s".formatted(xt.id(), xt.status());
    if (!xt.status().wasCommitted() && !xt.status().hasEnded()) {
      faults.add(name + ", and has not finished");
    }
    var isBroken = xt.status() == StatusName.BROKEN;
    var most = xt.status().wasCommitted() ? 1 : 0;
    for (var leg : xt.legs()) {
      var runs = leg.runs().size();
      if (runs > most || (runs < most && !isBroken)) {
        faults.add("%s, and ran %d times on rollup %s".formatted(name, runs, leg.chain()));
      }
      if (!leg.promised().isEmpty()
          && leg.runs().stream().anyMatch(run -> !run.paidOut().equals(leg.promised()))) {
        faults.add("%s, and moved other amounts than its results said: %s".formatted(name, leg));
      }
    }
  }

  private void checkTrades(List<String> faults) {
    var decided = committed().stream().map(BookedXt::id).collect(Collectors.toSet());
    // A relayer that has lost its store reports a fill without its xT. The escrows' books check it.
    var told =
        trades.stream()
            .filter(it -> it.committed() && (it.xt().isPresent() || !it.role().opensOrders()));
    for (var trade : told.toList()) {
      var xt = trade.xt().orElseThrow();
      if (!decided.contains(xt)) {
        faults.add("the queue has taken back the commit of xT " + xt);
      }
      if (trade.missesMinimum()) {
        faults.add("xT %s has committed below its minimum".formatted(xt));
      }
    }
  }
}
