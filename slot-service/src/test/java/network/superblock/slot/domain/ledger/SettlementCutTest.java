package network.superblock.slot.domain.ledger;

import static java.util.Objects.requireNonNull;
import static network.superblock.protocol.Fixtures.A;
import static network.superblock.protocol.Fixtures.B;
import static network.superblock.protocol.Fixtures.C;
import static network.superblock.protocol.Fixtures.GENESIS;
import static network.superblock.protocol.Fixtures.GENESIS_LEDGER;
import static network.superblock.protocol.Fixtures.block;
import static network.superblock.protocol.Fixtures.commits;
import static network.superblock.protocol.Fixtures.hash;
import static network.superblock.protocol.Fixtures.head;
import static network.superblock.protocol.Fixtures.instance;
import static network.superblock.protocol.Fixtures.xt;
import static network.superblock.slot.domain.SlotFixtures.rollups;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.mailbox.PairRoots;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.SettlementEvent.RebuildRequested;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.SettlementEvent.VoidXts;
import network.superblock.protocol.message.SlotRecord.Outcome;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.superblock.Superblock;
import network.superblock.slot.domain.SlotFixtures;
import org.junit.jupiter.api.Test;

class SettlementCutTest {

  private static final long SETTLE_AFTER = 50;
  private static final Slot S1 = new Slot(1);
  private static final Slot S2 = new Slot(2);
  private static final InstanceId X = instance(S1, 0);
  private static final InstanceId Y = instance(S1, 1);
  private static final InstanceId Z = instance(S2, 0);
  private static final XtRequest AB = xt("ab", A, B);
  private static final XtRequest BC = xt("bc", B, C);

  private static final SettledState AT_GENESIS =
      new SettledState(
          GENESIS_LEDGER.number(), GENESIS_LEDGER.hash(), new Slot(0), new TreeMap<>());
  private static final RollBackFinalized ROLL_BACK = new RollBackFinalized(1, AT_GENESIS);
  private static final RebuildRequested REBUILD = new RebuildRequested(S1, AT_GENESIS);

  private LedgerState ledger =
      LedgerState.of(GENESIS_LEDGER).registered(rollups(A, B, C).anchors());

  private void commit(InstanceId instance, XtRequest xt) {
    ledger =
        ledger.committed(
            instance, List.of(xt.id()), (Decision.Commit) commits(instance, xt).decision());
  }

  /** The block's mailbox has a root of its own towards {@code peer}. */
  private void accept(ChainId chain, long number, ChainId peer, InstanceId... xts) {
    var head = head(chain, number, GENESIS, roots(peer, number));
    ledger =
        LedgerVerdicts.accepted(
            ledger,
            new Accepted(
                chain, head, block(chain, number - 1).hash(), List.of(xts), CheckedBy.EVIDENCE));
  }

  private SlotClosed seal(Slot slot) {
    ledger = ledger.sealed(slot);
    var closed = SettlementCut.close(ledger, SETTLE_AFTER, SlotFixtures.RULES.maxMissedSeals());
    ledger = ledger.closed(closed);
    return closed;
  }

  private static MailboxRoots roots(ChainId peer, long number) {
    var pairs = new TreeMap<ChainId, PairRoots>();
    pairs.put(peer, new PairRoots(Hash32.ZERO, hash("root " + number)));
    return new MailboxRoots(pairs);
  }

  private static Outcome.Built built(SlotClosed closed) {
    assertThat(closed.outcome()).isInstanceOf(Outcome.Built.class);
    return (Outcome.Built) closed.outcome();
  }

  @Test
  void settlesAtTheLastBlockBeforeALaterSlotsXt() {
    commit(X, AB);
    accept(A, 1, B, X);
    accept(B, 1, A, X);
    accept(A, 2, C);
    commit(Z, AB);
    accept(A, 3, B, Z);
    accept(B, 2, A, Z);

    var first = built(seal(S1));
    assertThat(first.heads()).containsOnlyKeys(A, B);
    assertThat(requireNonNull(first.heads().get(A)).ref()).isEqualTo(block(A, 2));
    assertThat(first.heads().get(A).mailbox())
        .as("all roots, each as the last block left it")
        .isEqualTo(roots(B, 1).updatedBy(roots(C, 2)));
    assertThat(requireNonNull(first.heads().get(B)).ref()).isEqualTo(block(B, 1));

    var second = built(seal(S2));
    assertThat(second.parentHash()).isEqualTo(first.hash());
    assertThat(second.xts()).containsOnlyKeys(Z);
    assertThat(requireNonNull(second.heads().get(A)).mailbox())
        .isEqualTo(roots(B, 3).updatedBy(roots(C, 2)));
  }

  @Test
  void theSuperblockHoldsTheMovedHeadsAndTheXtsInOrder() {
    commit(X, AB);
    commit(Y, BC);
    accept(A, 1, B, X);
    accept(B, 1, A, X, Y);
    accept(C, 1, B, Y);
    var built = built(seal(S1));
    var blocks = new TreeMap<ChainId, BlockRef>();
    for (var chain : List.of(A, B, C)) {
      blocks.put(chain, block(chain, 1));
    }
    var superblock =
        new Superblock(
            new SuperblockNumber(1), S1, GENESIS_LEDGER.hash(), blocks, List.of(AB.id(), BC.id()));
    assertThat(built.hash()).isEqualTo(superblock.hash());
  }

  @Test
  void leavesOutWhoSharesAnXtWithWhoIsLeftOut() {
    var d = new ChainId(4);
    var e = new ChainId(5);
    ledger = ledger.registered(rollups(A, B, C, d, e).anchors());
    commit(X, AB);
    commit(Y, BC);
    commit(instance(S1, 2), xt("de", d, e));
    accept(B, 1, A, X, Y);
    accept(C, 1, B, Y);
    accept(d, 1, e, instance(S1, 2));
    accept(e, 1, d, instance(S1, 2));
    var closed = seal(S1);
    assertThat(closed.leftOut()).containsExactly(A, B, C);
    assertThat(built(closed).heads()).containsOnlyKeys(d, e);
    assertThat(ledger.unsettled().size()).isEqualTo(2);

    accept(A, 1, B, X);
    var next = built(seal(S2));
    assertThat(next.xts()).containsOnlyKeys(X, Y);
    assertThat(next.heads()).containsOnlyKeys(A, B, C);
  }

  @Test
  void withoutAnXtASuperblockIsBuiltOnlyNowAndThen() {
    accept(A, 1, B);
    assertThat(seal(S1).outcome()).isEqualTo(new Outcome.NothingToSettle());
    assertThat(seal(new Slot(SETTLE_AFTER - 1)).outcome()).isEqualTo(new Outcome.NothingToSettle());
    assertThat(built(seal(new Slot(SETTLE_AFTER))).heads()).containsOnlyKeys(A);
    assertThat(seal(new Slot(3 * SETTLE_AFTER)).outcome())
        .as("no head has moved")
        .isEqualTo(new Outcome.NothingToSettle());
  }

  @Test
  void aRollbackSettlesTheSameBlocksAgain() {
    commit(X, AB);
    accept(A, 1, B, X);
    accept(B, 1, A, X);
    var first = built(seal(S1));
    accept(A, 2, C);
    ledger = ledger.on(ROLL_BACK);
    assertThat(seal(S2).outcome())
        .as("on void superblocks")
        .isEqualTo(new Outcome.NothingToSettle());

    ledger =
        ledger
            .registered(rollups(A, B, C).anchors())
            .afterRollBack(ROLL_BACK)
            .afterReturnOf(voidXts(first));
    assertThat(ledger.number()).isEqualTo(GENESIS_LEDGER.number());
    assertThat(ledger.rollBacks().onL1()).isEqualTo(1);
    var again = built(seal(new Slot(3)));
    assertThat(again.number()).isEqualTo(first.number());
    assertThat(again.parentHash()).isEqualTo(GENESIS_LEDGER.hash());
    assertThat(again.xts()).isEqualTo(first.xts());
    assertThat(requireNonNull(again.heads().get(A)).ref()).isEqualTo(block(A, 2));
    assertThat(again.heads().get(A).mailbox()).isEqualTo(roots(B, 1).updatedBy(roots(C, 2)));
    assertThat(again.heads().get(B)).isEqualTo(first.heads().get(B));
  }

  @Test
  void afterARollbackTheOthersSettleWithoutARetiredRollup() {
    commit(X, AB);
    commit(Y, BC);
    accept(A, 1, B, X);
    accept(B, 1, A, X, Y);
    accept(C, 1, B, Y);
    var first = built(seal(S1));
    ledger =
        ledger
            .registered(rollups(B, C).anchors())
            .afterRollBack(ROLL_BACK)
            .afterReturnOf(voidXts(first));
    accept(A, 2, B);
    var again = built(seal(S2));
    assertThat(again.xts()).containsOnlyKeys(Y);
    assertThat(again.heads()).containsOnlyKeys(B, C);
  }

  @Test
  void aRollupWaitsForItsPartnerInAVoidXtThatHasNotReturnedYet() {
    commit(X, AB);
    accept(A, 1, B, X);
    accept(B, 1, A, X);
    seal(S1);
    ledger = ledger.afterRollBack(ROLL_BACK);
    commit(Z, BC);
    accept(C, 1, B, Z);

    assertThat(seal(S2).leftOut()).containsExactly(A, B, C);

    accept(B, 2, C, Z);
    assertThat(built(seal(new Slot(3))).heads()).containsOnlyKeys(A, B, C);
    assertThat(ledger.rollBacks().reverted()).isEmpty();
  }

  @Test
  void aRebuildRetiresNoRollupAndExcusesNoRoots() {
    commit(X, AB);
    accept(A, 1, B, X);
    accept(B, 1, A, X);
    var refused = built(seal(S1));
    var before = ledger.registered(rollups(B, C).anchors());

    ledger = before.afterRollBack(REBUILD).afterReturnOf(voidXts(refused));
    var again = built(seal(S2));

    assertThat(ledger.rollBacks().onL1()).isZero();
    assertThat(again.number()).isEqualTo(refused.number());
    assertThat(again.heads()).isEqualTo(refused.heads());
    assertThat(again.xts()).isEqualTo(refused.xts());
    assertThat(again.suspended()).as("the roots of A and B differ, and must be refused").isEmpty();
  }

  @Test
  void aRepeatedOrObsoleteMessageChangesNothing() {
    commit(X, AB);
    accept(A, 1, B, X);
    accept(B, 1, A, X);
    var batch = voidXts(built(seal(S1)));
    var pending = ledger.on(ROLL_BACK);
    assertThat(pending.on(REBUILD).on(batch)).isEqualTo(pending);

    var applied = pending.afterRollBack(ROLL_BACK).afterReturnOf(batch);
    assertThat(applied.on(ROLL_BACK).on(REBUILD).on(batch)).isEqualTo(applied);
  }

  private static VoidXts voidXts(Outcome.Built superblock) {
    return new VoidXts(0, superblock.xts().size(), superblock.xts());
  }
}
