package network.superblock.protocol.queue;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.VoteRefusal;
import network.superblock.protocol.queue.CreditBook.SignedXt;
import network.superblock.protocol.queue.XtEventApplier.XtChange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of docs/policy/credit.md, "Credit". */
class CreditBookTest {

  private static final ChainId A = new ChainId(1);
  private static final SortedSet<ChainId> CHAINS = new TreeSet<>(List.of(A, new ChainId(2)));
  private static final Address ALICE = Address.fromHex("11".repeat(20));
  private static final Address BOB = Address.fromHex("22".repeat(20));
  private static final InstanceId RUN = new InstanceId(new Slot(1), new SequenceNumber(0));
  private static final long LIMITS = 300;
  private static final long USED = 200;

  private final CreditBook book = new CreditBook(Map.of());
  private int xts;

  @Test
  void aCommitEarnsTheGasThatItUsedSoTwoCoverAPreparedXt() {
    commit(next(ALICE));
    assertThat(book.covers(next(ALICE))).isFalse();

    commit(next(ALICE));
    assertThat(book.covers(next(ALICE))).isTrue();
  }

  @Test
  void anXtStakesItsGasLimitsOnceAndItsCommitReturnsThem() {
    earn(2);
    var xt = staked();
    book.stake(xt);

    assertThat(creditOf(ALICE)).isEqualTo(2 * USED - LIMITS);
    assertThat(book.covers(xt)).isTrue();
    assertThat(book.covers(next(ALICE))).isFalse();

    commit(xt);
    assertThat(creditOf(ALICE)).isEqualTo(3 * USED);
  }

  @Test
  void aBlamedXtStakesItsWholeBundleAndAVictimGetsThatBack() {
    earn(4);
    var follower = staked();
    var blamed = staked();

    blame(VoteRefusal.Cause.EXECUTION_FAILED, blamed, List.of(follower, next(BOB)));

    assertThat(book.stakeOf(blamed)).isEqualTo(3 * LIMITS);
    assertThat(book.stakeOf(follower)).isEqualTo(LIMITS);
    assertThat(book.covers(follower)).as("its signer is in debt").isFalse();

    commit(blamed);
    assertThat(creditOf(ALICE)).isEqualTo(5 * USED - LIMITS);
  }

  @ParameterizedTest
  @EnumSource(names = {"STALE_PLAN", "NODE_UNAVAILABLE", "BLOCK_FULL"})
  void aBlameThatIsNotTheXtsFaultRaisesNoStake(VoteRefusal.Cause cause) {
    earn(2);
    var xt = staked();

    blame(cause, xt, List.of(next(BOB)));

    assertThat(book.stakeOf(xt)).isEqualTo(LIMITS);
  }

  @Test
  void anXtOfTheTailCostsNoCredit() {
    earn(1);

    blame(VoteRefusal.Cause.EXECUTION_FAILED, next(ALICE), List.of(next(BOB)));

    assertThat(creditOf(ALICE)).isEqualTo(USED);
  }

  @Test
  void aResentXtIsNotCoveredAndCostsNothingMore() {
    earn(10);
    var resent = new SignedXt(staked().id(), List.of(ALICE), CHAINS, LIMITS, USED, LIMITS, true);

    blame(VoteRefusal.Cause.EXECUTION_FAILED, resent, List.of(next(BOB)));

    assertThat(book.covers(resent)).isFalse();
    assertThat(creditOf(ALICE)).isEqualTo(10 * USED - LIMITS);
  }

  @Test
  void signersShareWhatTheyEarnAndLendNothingToEachOtherOrToOtherRollups() {
    earn(10);
    commit(next(ALICE, BOB));
    var elsewhere = new TreeSet<>(List.of(A, new ChainId(3)));

    assertThat(creditOf(BOB)).isEqualTo(USED / 2);
    assertThat(book.covers(next(ALICE, BOB))).isFalse();
    assertThat(book.covers(new SignedXt(nextId(), List.of(ALICE), elsewhere, 1, 1, 0, false)))
        .isFalse();
  }

  @Test
  void creditHasACap() {
    assertThat(new Credit(Credit.MAX_GAS - 1).plus(USED).gas()).isEqualTo(Credit.MAX_GAS);
  }

  /** Alice's covered xTs commit, leave or spoil bundles at random, and Bob's are her neighbours. */
  @Test
  void whatASignerWastesIsBoundedByTheGasThatItPaidAndOneBundle() {
    var random = new Random(1);
    var waiting = new ArrayList<SignedXt>();
    var paid = 0L;
    var wasted = 0L;
    for (var step = 0; step < 5_000; step++) {
      var move = random.nextInt(5);
      if (move < 2 && book.covers(next(ALICE))) {
        waiting.add(staked());
        continue;
      }
      var xt = waiting.isEmpty() ? next(ALICE) : waiting.removeFirst();
      if (move == 2 || book.stakeOf(xt) == 0 || !book.covers(xt)) {
        commit(xt);
        paid += USED;
      } else {
        var neighbours = Stream.generate(() -> next(BOB)).limit(random.nextInt(8)).toList();
        blame(VoteRefusal.Cause.EXECUTION_FAILED, xt, neighbours);
        wasted += (neighbours.size() + 1) * LIMITS;
      }
      assertThat(wasted).isLessThanOrEqualTo(paid + 8 * LIMITS);
    }
    assertThat(wasted).as("the attack uses its credit up").isGreaterThan(paid * 9 / 10);
  }

  private XtId nextId() {
    return new XtId(AbiWord.of(++xts));
  }

  private SignedXt next(Address... signers) {
    return new SignedXt(nextId(), List.of(signers), CHAINS, LIMITS, USED, 0, false);
  }

  private SignedXt staked() {
    var xt = next(ALICE);
    book.stake(xt);
    return xt;
  }

  private void earn(int commits) {
    Stream.generate(() -> next(ALICE)).limit(commits).forEach(this::commit);
  }

  private void commit(SignedXt xt) {
    var committed = started(xt).with(new XtStatus.Committed(XtStatus.XtBlocks.none(RUN)));
    book.apply(List.of(new XtChange(started(xt), committed, List.of())), Map.of(xt.id(), xt));
  }

  private void blame(VoteRefusal.Cause cause, SignedXt blamed, List<SignedXt> neighbours) {
    var reason = new Decision.AbortReason.VotedDown(A, new VoteRefusal(cause, ""));
    var event = new XtEvent.PutOff(RUN, new Decision.Abort(reason, List.of(blamed.id())));
    var bundle = Stream.concat(Stream.of(blamed), neighbours.stream()).toList();
    var changes = new ArrayList<XtChange>();
    for (var xt : bundle) {
      var queued = started(xt).with(new XtStatus.Queued(0));
      var transition = new XtTransition(queued, event, Instant.EPOCH);
      changes.add(new XtChange(started(xt), queued, List.of(transition)));
    }
    book.apply(
        changes.stream().filter(CreditBook::counts).toList(),
        bundle.stream().collect(toMap(SignedXt::id, xt -> xt)));
  }

  private long creditOf(Address signer) {
    return book.changed().getOrDefault(new CreditBook.Key(signer, CHAINS), Credit.NONE).gas();
  }

  private static XtEntry started(SignedXt xt) {
    var constraints = new XtLifecycle.XtConstraints(CHAINS, Instant.MAX);
    var status = new XtStatus.Started(1, RUN);
    return new XtEntry(1, xt.id(), constraints, status, Optional.empty(), false);
  }
}
