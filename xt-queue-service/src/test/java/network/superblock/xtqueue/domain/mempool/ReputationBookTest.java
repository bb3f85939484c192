package network.superblock.xtqueue.domain.mempool;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import network.superblock.xtqueue.domain.mempool.ReputationBook.SignedXt;
import network.superblock.xtqueue.domain.status.XtEntry;
import network.superblock.xtqueue.domain.status.XtEvent;
import network.superblock.xtqueue.domain.status.XtEventApplier.XtChange;
import network.superblock.xtqueue.domain.status.XtLifecycle;
import network.superblock.xtqueue.domain.status.XtStatus;
import network.superblock.xtqueue.domain.status.XtTransition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of docs/policy/reputation.md, "Reputation". */
class ReputationBookTest {

  private static final ChainId A = new ChainId(1);
  private static final SortedSet<ChainId> CHAINS = new TreeSet<>(List.of(A, new ChainId(2)));
  private static final Address ALICE = Address.fromHex("11".repeat(20));
  private static final Address BOB = Address.fromHex("22".repeat(20));
  private static final InstanceId RUN = new InstanceId(new Slot(1), new SequenceNumber(0));
  private static final long LIMITS = 300;
  private static final long USED = 200;

  private final ReputationBook book = new ReputationBook(Map.of());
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

    assertThat(reputationOf(ALICE)).isEqualTo(2 * USED - LIMITS);
    assertThat(book.covers(xt)).isTrue();
    assertThat(book.covers(next(ALICE))).isFalse();

    commit(xt);
    assertThat(reputationOf(ALICE)).isEqualTo(3 * USED);
  }

  @ParameterizedTest
  @EnumSource(names = {"EXECUTION_FAILED", "TOO_SLOW"})
  void onlyTheBlamedXtForfeitsItsStakeEvenIfItCommits(VoteRefusal.Cause cause) {
    earn(5);
    var neighbour = staked();
    var blamed = staked();

    blame(cause, blamed, List.of(neighbour));
    book.stake(blamed);
    commit(blamed);
    commit(neighbour);

    assertThat(reputationOf(ALICE)).isEqualTo(7 * USED - LIMITS);
  }

  @Test
  void anExpiryReturnsOnlyAStakeThatIsNotForfeit() {
    earn(3);
    var innocent = staked();
    var blamed = staked();
    blame(VoteRefusal.Cause.EXECUTION_FAILED, blamed, List.of(innocent));

    end(innocent, new XtStatus.Expired());
    end(blamed, new XtStatus.Expired());

    assertThat(reputationOf(ALICE)).isEqualTo(3 * USED - LIMITS);
  }

  @ParameterizedTest
  @EnumSource(names = {"STALE_PLAN", "NODE_UNAVAILABLE", "BLOCK_FULL", "DEADLINE_PASSED"})
  void aBlameThatIsNotTheXtsFaultForfeitsNothing(VoteRefusal.Cause cause) {
    earn(2);
    var xt = staked();

    blame(cause, xt, List.of(next(BOB)));

    assertThat(book.stakeOf(xt)).isEqualTo(LIMITS);
  }

  @Test
  void aLowPriorityXtCostsNoReputation() {
    earn(1);

    blame(VoteRefusal.Cause.EXECUTION_FAILED, next(ALICE), List.of(next(BOB)));

    assertThat(reputationOf(ALICE)).isEqualTo(USED);
  }

  @Test
  void anXtWithoutOwnersIsNotCoveredAndPaysNobody() {
    var ownerless = next();

    assertThat(book.covers(ownerless)).isFalse();
    commit(ownerless);
    assertThat(book.changed()).isEmpty();
  }

  @Test
  void signersShareWhatTheyEarnAndLendNothingToEachOtherOrToOtherRollups() {
    earn(10);
    commit(next(ALICE, BOB));
    var elsewhere = new TreeSet<>(List.of(A, new ChainId(3)));

    assertThat(reputationOf(BOB)).isEqualTo(USED / 2);
    assertThat(book.covers(next(ALICE, BOB))).isFalse();
    assertThat(book.covers(new SignedXt(nextId(), List.of(ALICE), elsewhere, 1, 1, 0))).isFalse();
  }

  @Test
  void reputationHasACap() {
    assertThat(new Reputation(Reputation.MAX_GAS - 1).plus(USED).gas())
        .isEqualTo(Reputation.MAX_GAS);
  }

  private XtId nextId() {
    return new XtId(AbiWord.of(++xts));
  }

  private SignedXt next(Address... signers) {
    return new SignedXt(nextId(), List.of(signers), CHAINS, LIMITS, USED, 0);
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
    end(xt, new XtStatus.Committed(XtStatus.XtBlocks.none(RUN)));
  }

  private void end(SignedXt xt, XtStatus status) {
    var change = new XtChange(started(xt), started(xt).with(status), List.of());
    assertThat(ReputationBook.counts(change)).isTrue();
    book.apply(List.of(change), Map.of(xt.id(), xt));
  }

  private void blame(VoteRefusal.Cause cause, SignedXt blamed, List<SignedXt> neighbours) {
    var reason = new Decision.AbortReason.VotedDown(A, new VoteRefusal(cause, ""));
    var event = new XtEvent.Deferred(RUN, new Decision.Abort(reason, List.of(blamed.id())));
    var bundle = Stream.concat(Stream.of(blamed), neighbours.stream()).toList();
    var changes = new ArrayList<XtChange>();
    for (var xt : bundle) {
      var queued = started(xt).with(new XtStatus.Queued(0));
      var transition = new XtTransition(queued, event, Instant.EPOCH);
      changes.add(new XtChange(started(xt), queued, List.of(transition)));
    }
    book.apply(
        changes.stream().filter(ReputationBook::counts).toList(),
        bundle.stream().collect(toMap(SignedXt::id, xt -> xt)));
  }

  private long reputationOf(Address signer) {
    return book.changed()
        .getOrDefault(new ReputationBook.Key(signer, CHAINS), Reputation.NONE)
        .gas();
  }

  private static XtEntry started(SignedXt xt) {
    var constraints = new XtLifecycle.XtConstraints(CHAINS, Instant.MAX);
    var status = new XtStatus.Started(1, RUN);
    return new XtEntry(1, xt.id(), constraints, status, Optional.empty(), false);
  }
}
