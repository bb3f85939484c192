package network.superblock.market;

import static network.superblock.protocol.queue.StatusName.ABORTED;
import static network.superblock.protocol.queue.StatusName.BROKEN;
import static network.superblock.protocol.queue.StatusName.INCLUDED;
import static network.superblock.protocol.queue.StatusName.STARTED;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import network.superblock.contracts.ReserveContract;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.market.BookedXt.Leg;
import network.superblock.market.BookedXt.Run;
import network.superblock.protocol.XtId;
import network.superblock.protocol.queue.StatusName;
import org.junit.jupiter.api.Test;

/** Each xT here should lock five tokens on rollup 1, and mint their wrapper on rollup 2. */
class BooksTest {

  private static final XtId XT = new XtId(Hash32.ZERO);
  private static final ChainId HOME = new ChainId(1);

  @Test
  void allLegsOrNoneAreNoFault() {
    assertThat(faults(0, INCLUDED, lock(-5), mint(5))).isEmpty();
    assertThat(faults(0, ABORTED, lock(), mint())).isEmpty();
  }

  @Test
  void aMintWithoutALockShowsInTheSupplyAndInItsXt() {
    assertFaults(faults(5, INCLUDED, lock(), mint(5)), "off by 5", "0 times on rollup 1");
  }

  @Test
  void aWholeXtMustRunExactlyIfItHasCommitted() {
    assertFaults(faults(0, INCLUDED, lock(), mint()), "0 times", "0 times");
    assertFaults(faults(0, INCLUDED, lock(-5, -5), mint(5, 5)), "2 times", "2 times");
    assertFaults(faults(0, ABORTED, lock(-5), mint(5)), "1 times", "1 times");
  }

  @Test
  void aLegMustMoveWhatItsResultsSaid() {
    assertFaults(faults(0, INCLUDED, lock(-4), mint(4)), "other amounts", "other amounts");
  }

  @Test
  void aBrokenXtExcusesOnlyItsOwnMissingLeg() {
    assertThat(faults(5, BROKEN, lock(), mint(5))).isEmpty();
    assertThat(faults(-5, BROKEN, lock(-5), mint())).isEmpty();
    assertFaults(faults(6, BROKEN, lock(), mint(5)), "off by 1");
    assertFaults(faults(10, BROKEN, lock(), mint(5, 5)), "2 times");
  }

  @Test
  void theBridgeMustReallyHoldWhatItHasLocked() {
    assertFaults(faults(99, 100, 100), "holds 99, and has locked 100", "off by 1");
    assertFaults(faults(100, 99, 100), "holds 100, and has locked 99");
    assertFaults(faults(105, 100, 100, xt(BROKEN, lock(-5), mint())), "holds 105");
  }

  @Test
  void anXtMustEnd() {
    assertFaults(faults(0, STARTED, lock(), mint()), "has not finished");
  }

  @Test
  void nothingMayMintOutsideTheKnownXts() {
    assertFaults(
        new Books(
                List.of(),
                List.of(),
                List.of(mint(5)),
                Map.of(),
                Optional.empty(),
                EscrowBooks.NONE)
            .faults(),
        "no known");
  }

  @Test
  void aCommitThatAUserHasReadMustStay() {
    assertFaults(faultsAfterACommit(ABORTED, false), "taken back");
    assertThat(faultsAfterACommit(INCLUDED, false)).isEmpty();
  }

  @Test
  void aSwapMustNotCommitBelowItsMinimum() {
    assertFaults(faultsAfterACommit(INCLUDED, true), "below its minimum");
  }

  @Test
  void aReservePaysWhatItTakesLessItsFeeAndAllOfThatReachesTheUsers() {
    assertThat(reserveFaults(INCLUDED, 99, 99, 0, 0)).isEmpty();
    assertFaults(reserveFaults(INCLUDED, 100, 100, 0, 0), "gold reserve", "ether reserve");
    assertFaults(reserveFaults(INCLUDED, 99, 98, 0, 1), "got 98 wei", "left 1 behind");
  }

  @Test
  void onlyABrokenXtExcusesEtherThatStaysLocked() {
    assertFaults(reserveFaults(INCLUDED, 99, 0, -99, 0), "off by -99", "got 0 wei");
    assertThat(reserveFaults(BROKEN, 99, 0, -99, 0)).isEmpty();
    assertFaults(reserveFaults(BROKEN, 99, 0, -98, 0), "got 0 wei");
  }

  /** Each reserve has taken 100 in one exchange. */
  private static List<String> reserveFaults(
      StatusName status, long paid, long delivered, long unbacked, long left) {
    var exchange =
        new ReserveContract.Exchanged(
            Address.ZERO, Address.ZERO, BigInteger.valueOf(100), BigInteger.valueOf(paid));
    var ledger = new ReserveBooks.Ledger(List.of(exchange), exchange.taken(), exchange.paid());
    var reserves =
        new ReserveBooks(
            ledger,
            ledger,
            BigInteger.valueOf(delivered),
            BigInteger.valueOf(unbacked),
            BigInteger.valueOf(left));
    return new Books(
            List.of(xt(status)),
            List.of(),
            List.of(),
            Map.of(),
            Optional.of(reserves),
            EscrowBooks.NONE)
        .faults();
  }

  private static List<String> faultsAfterACommit(StatusName status, boolean missesMinimum) {
    var trade =
        new Trade(
            TraderRole.SWAPPER,
            missesMinimum,
            Instant.EPOCH,
            Optional.empty(),
            Instant.EPOCH,
            Trade.Outcome.COMMITTED,
            Optional.of(XT),
            1,
            0,
            List.of());
    return new Books(
            List.of(xt(status)),
            List.of(trade),
            List.of(),
            Map.of(),
            Optional.empty(),
            EscrowBooks.NONE)
        .faults();
  }

  private static List<String> faults(long surplus, StatusName status, Leg... legs) {
    return faults(100, 100, 100 + surplus, xt(status, legs));
  }

  private static List<String> faults(long held, long locked, long wrapped, BookedXt... xts) {
    var backing =
        new Books.Backing(
            BigInteger.valueOf(held), BigInteger.valueOf(locked), BigInteger.valueOf(wrapped));
    return new Books(
            List.of(xts),
            List.of(),
            List.of(),
            Map.of(HOME, backing),
            Optional.empty(),
            EscrowBooks.NONE)
        .faults();
  }

  private static void assertFaults(List<String> faults, String... parts) {
    assertThat(faults)
        .zipSatisfy(List.of(parts), (fault, part) -> assertThat(fault).contains(part));
  }

  private static BookedXt xt(StatusName status, Leg... legs) {
    return new BookedXt(XT, status, Optional.empty(), Optional.empty(), List.of(legs));
  }

  private static Leg lock(long... runs) {
    return leg(1, -5, runs);
  }

  private static Leg mint(long... runs) {
    return leg(2, 5, runs);
  }

  private static Leg leg(long chain, long promised, long[] runs) {
    var ran = LongStream.of(runs).mapToObj(paidOut -> new Run(1, tokens(paidOut))).toList();
    return new Leg(new ChainId(chain), Hash32.ZERO, tokens(promised), ran);
  }

  private static Map<ChainId, BigInteger> tokens(long amount) {
    return Map.of(HOME, BigInteger.valueOf(amount));
  }
}
