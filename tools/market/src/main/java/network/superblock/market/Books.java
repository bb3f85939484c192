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
 * The market's xTs and tokens at one moment.
 *
 * @param xts all that the queue knows, of those that the users or the relayer have signed
 * @param trades what the users have been told
 * @param strays the transactions that have locked, released, minted or burnt, and are no leg of
 *     {@code xts}
 * @param backing of each token, by its home
 * @param reserves empty if the market has no routed swappers
 */
public record Books(
    List<BookedXt> xts,
    List<Trade> trades,
    List<BookedXt.Leg> strays,
    Map<ChainId, Backing> backing,
    Optional<ReserveBooks> reserves) {

  /**
   * Three amounts of one token that must be equal.
   *
   * @param held the bridge's balance at the token's home
   * @param locked what the bridge there says that it holds
   * @param wrapped the wrapper's supply on the other rollup
   */
  public record Backing(BigInteger held, BigInteger locked, BigInteger wrapped) {}

  /** Lists the xTs that were decided 1, with the broken ones. */
  public List<BookedXt> committed() {
    return xts.stream().filter(xt -> xt.status().wasCommitted()).toList();
  }

  public List<BookedXt> broken() {
    return xts.stream().filter(xt -> xt.status() == StatusName.BROKEN).toList();
  }

  /**
   * Describes each breach of "all or none". An xT that is still on its way to its blocks counts
   * too.
   *
   * <p>A {@link #broken} xT may lack legs, and a wrapper's supply may be off by what its other legs
   * have done. The caller must judge whether it was allowed to break.
   */
  public List<String> faults() {
    var faults = new ArrayList<String>();
    checkBacking(faults);
    xts.forEach(xt -> check(xt, faults));
    strays.forEach(leg -> faults.add("no known xT holds " + leg));
    checkTrades(faults);
    reserves.ifPresent(it -> faults.addAll(it.faults(!broken().isEmpty())));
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
      faults.add(name + ", and has no end");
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
    for (var trade : trades.stream().filter(Trade::committed).toList()) {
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
