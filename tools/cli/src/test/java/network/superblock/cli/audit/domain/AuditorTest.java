package network.superblock.cli.audit.domain;

import static network.superblock.cli.audit.domain.Observation.Kind.BEHIND;
import static network.superblock.cli.audit.domain.Observation.Kind.BROKEN_XT;
import static network.superblock.cli.audit.domain.Observation.Kind.HALF_RESET;
import static network.superblock.cli.audit.domain.Observation.Kind.HEAD_OFF_CHAIN;
import static network.superblock.cli.audit.domain.Observation.Kind.NO_ROOTS;
import static network.superblock.cli.audit.domain.Observation.Kind.NO_URL;
import static network.superblock.cli.audit.domain.Observation.Kind.REPLAYED_REWIND;
import static network.superblock.cli.audit.domain.Observation.Kind.RESET;
import static network.superblock.cli.audit.domain.Observation.Kind.REWIND;
import static network.superblock.cli.audit.domain.Observation.Kind.ROLLBACK;
import static network.superblock.cli.audit.domain.Observation.Kind.ROOTS_DIFFER;
import static network.superblock.cli.audit.domain.Observation.Kind.SPLIT_XT;
import static network.superblock.cli.audit.domain.Observation.Kind.STALLED;
import static network.superblock.cli.audit.domain.Observation.Kind.TWO_HEADS;
import static network.superblock.cli.audit.domain.Observation.Kind.UNCHECKED_HEAD;
import static network.superblock.cli.audit.domain.Observation.Kind.UNCHECKED_PAIR;
import static network.superblock.cli.audit.domain.Observation.Kind.WRONG_ROOTS;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import network.superblock.cli.audit.domain.Observation.Kind;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.abi.MalformedAbiException;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.mailbox.MailboxAccess;
import network.superblock.protocol.mailbox.MailboxEvent;
import network.superblock.protocol.mailbox.MailboxHeader;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.settlement.ChainPair;
import org.junit.jupiter.api.Test;

/** Block n of every chain has the timestamp n. A rollup has 100 s to run an xT. */
class AuditorTest {

  private static final ChainId A = new ChainId(1);
  private static final ChainId B = new ChainId(2);
  private static final ChainId OP = new ChainId(3);
  private static final Hash32 DROPPED = AbiWord.of(666);

  private final Auditor auditor = new Auditor(Duration.ofSeconds(100));
  private final TreeMap<ChainId, Instant> tips = new TreeMap<>();
  private long now;
  private long superblocks;

  AuditorTest() {
    for (var chain : List.of(A, B, OP)) {
      auditor.registered(
          chain, chain.equals(OP) ? RollupKind.OP_STACK : RollupKind.STANDALONE, true);
      auditor.hasNode(chain);
    }
    passTo(20);
  }

  @Test
  void anHonestNetworkIsClean() {
    both(A, B, 5, 1);
    settle(A, 5, 0);
    settle(B, 6, 0);
    passTo(500);

    then();
    assertThat(auditor.checkedHeads()).isEqualTo(2);
  }

  @Test
  void aRollupIsBehindUntilItsBlockTimeHasPassedTheTimeoutEvenIfNothingSettles() {
    runs(A, B, 5, 1);
    then(BEHIND);

    passTo(106);
    assertThat(then(SPLIT_XT)).contains("Rollup 1 has run xT " + xt(1) + " in block 5");
  }

  @Test
  void aRollupThatIsAwayIsNotSplitAndGetsTheXtLater() {
    runs(A, B, 5, 1);
    settle(A, 5, 0);
    passTo(2_000);
    tips.put(B, Instant.ofEpochSecond(4));
    then(STALLED, BEHIND);

    runs(B, A, 5, 1);
    passTo(2_001);
    assertThat(then(BEHIND)).contains(xt(1) + " has settled for rollup 1");

    settle(B, 5, 0);
    then();
  }

  @Test
  void aLaterXtShowsTheSplitAtOnce() {
    both(A, B, 4, 1);
    runs(B, A, 5, 2);
    runs(A, B, 6, 3);
    assertThat(then(SPLIT_XT)).contains("Rollup 2 has run xT " + xt(2));

    runs(B, A, 6, 3);
    passTo(500);
    assertThat(then(SPLIT_XT)).contains("Rollup 2 has run xT " + xt(2));
  }

  @Test
  void aFindingStaysWhileANodeIsAway() {
    runs(A, B, 5, 1);
    passTo(200);
    then(SPLIT_XT);

    tips.remove(B);
    then(SPLIT_XT);
  }

  @Test
  void namesAnXtWhoseMessagesDiffer() {
    var header = new MailboxHeader(A, B, Address.ZERO, Address.ZERO, Hash32.ZERO, Bytes.EMPTY);
    var write = new MailboxAccess.Written(new MailboxMessage(header, Bytes.EMPTY));
    log(A, 5, begun(B, 1), Receipts.of(write));
    runs(B, A, 5, 1);

    assertThat(then(ROOTS_DIFFER)).contains(xt(1) + ", but with other messages");
  }

  @Test
  void namesXtsInAnotherOrder() {
    log(A, 5, begun(B, 1), begun(B, 2));
    log(B, 5, begun(A, 2), begun(A, 1));

    assertThat(then(ROOTS_DIFFER)).contains("in another order");
  }

  @Test
  void aPairAgreesAgainWhenBothHaveReset() {
    both(A, B, 4, 1);
    runs(A, B, 5, 2);
    log(A, 200, reset(B));
    passTo(210);
    then(HALF_RESET);

    log(B, 220, reset(A));
    runs(A, B, 230, 3);
    passTo(240);
    then(BEHIND);

    runs(B, A, 231, 3);
    then(RESET);
  }

  @Test
  void aRewindIsReplayedWhenTheRootsAgreeAgain() {
    both(A, OP, 5, 1);
    settle(OP, 5, 0);
    rewindTo(4);
    then(BEHIND, REWIND);

    runs(OP, A, 7, 1);
    settle(OP, 7, 1);
    settle(A, 5, 0);
    passTo(500);
    then(REPLAYED_REWIND);
  }

  @Test
  void anXtThatARewindHasLostIsBroken() {
    both(A, OP, 5, 1);
    settle(OP, 5, 0);
    rewindTo(4);
    settle(OP, 7, 1);
    passTo(500);

    assertThat(then(BROKEN_XT, REWIND)).contains(xt(1).toString());
  }

  @Test
  void anOpRollupThatNeverRewoundIsSplit() {
    runs(A, OP, 5, 1);
    passTo(500);

    then(SPLIT_XT);
  }

  @Test
  void aDroppedHeadMustBeReplacedOnL1() {
    settle(OP, 5, 0);
    rewindTo(4);
    passTo(500);

    then(HEAD_OFF_CHAIN);
  }

  @Test
  void aDroppedHeadThatSettlesAfterItsSuccessorIsAFinding() {
    settle(OP, 7, 1);
    publish(OP, 5, DROPPED, auditor.roots(OP).hash(), 0);
    passTo(500);

    then(HEAD_OFF_CHAIN);
  }

  @Test
  void noCountExcusesAStandaloneRollupButARollbackVoidsItsHead() {
    publish(A, 5, DROPPED, auditor.roots(A).hash(), 0);
    settle(A, 6, 1);
    then(HEAD_OFF_CHAIN);

    auditor.rolledBack(new SuperblockNumber(0));
    then(ROLLBACK);
  }

  @Test
  void twoHeadsStayEvidenceAfterARollback() {
    publish(A, 5, DROPPED, auditor.roots(A).hash(), 0);
    auditor.rolledBack(new SuperblockNumber(0));
    settle(A, 5, 0);

    assertThat(then(TWO_HEADS, ROLLBACK)).contains(DROPPED.toString(), AbiWord.of(5).toString());
  }

  @Test
  void comparesTheSignedRootsWithThoseAtTheHead() {
    both(A, B, 5, 1);
    settle(A, 4, 0);
    publish(B, 4, AbiWord.of(4), Hash32.ZERO, 0);

    then(WRONG_ROOTS, NO_ROOTS);
  }

  @Test
  void aHeadThatTheChainNeverReachesIsOffIt() {
    auditor.settled(head(A, Long.MAX_VALUE, DROPPED, DROPPED, 0));
    then(UNCHECKED_HEAD);

    passTo(500);
    then(HEAD_OFF_CHAIN);
  }

  @Test
  void aRollupWithoutNodeMattersOnlyAsAPartner() {
    var stranger = new ChainId(4);
    auditor.registered(stranger, RollupKind.STANDALONE, true);
    then(NO_URL);

    runs(A, stranger, 5, 1);
    then(UNCHECKED_PAIR);
  }

  /** The audit remembers 50,000 xTs of each side here. */
  @Test
  void namesASplitThatLiesFarBack() {
    for (var n = 1; n <= 110_000; n++) {
      runs(A, B, n, n);
      if (n != 55_000) {
        runs(B, A, n, n);
      }
    }
    passTo(110_000);

    assertThat(then(SPLIT_XT)).contains(xt(55_000).toString());
    assertThat(auditor.rewound(A, 70_000, Instant.EPOCH)).as("it still knows that block").isFalse();
  }

  @Test
  void aRollupThatIsFarBehindIsNoFinding() {
    var many = LongStream.rangeClosed(1, 110_000).boxed().toList();
    log(A, 5, many.stream().map(n -> begun(B, n)).toArray(ContractLog[]::new));
    log(B, 5, many.stream().limit(100).map(n -> begun(A, n)).toArray(ContractLog[]::new));

    then(BEHIND);
  }

  @Test
  void booksAreComparedWhereBothRollupsEndABlockWithTheSameXt() {
    both(A, B, 5, 1);
    then();
    assertThat(comparableBlocks()).containsExactly(20L, 20L);

    log(A, 15, begun(B, 2), begun(B, 3));
    runs(B, A, 17, 2);
    then(BEHIND);
    assertThat(comparableBlocks()).containsExactly(14L, 16L);

    passTo(30);
    then(BEHIND);
    assertThat(comparableBlocks()).isEmpty();

    passTo(200);
    then(SPLIT_XT);
    assertThat(comparableBlocks()).containsExactly(200L, 200L);
  }

  private List<Long> comparableBlocks() {
    return auditor
        .comparableBlocks(
            ChainPair.of(A, B),
            new TreeMap<>(Map.of(A, now, B, now)),
            (_, block) -> Instant.ofEpochSecond(block))
        .map(blocks -> List.copyOf(blocks.values()))
        .orElse(List.of());
  }

  private void passTo(long second) {
    now = second;
    List.of(A, B, OP).forEach(chain -> tips.put(chain, Instant.ofEpochSecond(second)));
  }

  /** Returns the texts. */
  private String then(Kind... kinds) {
    var at = Instant.ofEpochSecond(now);
    var found =
        auditor.report(at, Optional.of(at), tips, (_, block) -> Instant.ofEpochSecond(block));
    assertThat(found).extracting(Observation::kind).as("%s", found).containsExactly(kinds);
    return found.toString();
  }

  private void rewindTo(long common) {
    assertThat(auditor.rewound(OP, common, Instant.ofEpochSecond(now))).isTrue();
    auditor.compareHead(OP, DROPPED);
  }

  private void settle(ChainId chain, long block, long rewinds) {
    publish(chain, block, AbiWord.of(block), auditor.roots(chain).hash(), rewinds);
  }

  private void publish(ChainId chain, long block, Hash32 hash, Hash32 roots, long rewinds) {
    auditor.settled(head(chain, block, hash, roots, rewinds));
    auditor.compareHead(chain, AbiWord.of(block));
  }

  private SettledHead head(ChainId chain, long block, Hash32 hash, Hash32 roots, long rewinds) {
    var number = new SuperblockNumber(++superblocks);
    return new SettledHead(number, chain, block, hash, roots, rewinds, Instant.ofEpochSecond(now));
  }

  private void both(ChainId one, ChainId other, long block, long xt) {
    runs(one, other, block, xt);
    runs(other, one, block, xt);
  }

  private void runs(ChainId chain, ChainId partner, long block, long xt) {
    log(chain, block, begun(partner, xt));
  }

  private void log(ChainId chain, long block, ContractLog... logs) {
    try {
      auditor.logged(chain, new TreeMap<>(Map.of(block, List.of(logs))));
    } catch (MalformedAbiException e) {
      throw new AssertionError(e);
    }
  }

  private static ContractLog begun(ChainId partner, long xt) {
    return new MailboxEvent.Begun(xt(xt), new TreeSet<>(Set.of(partner))).toLog(Address.ZERO);
  }

  private static ContractLog reset(ChainId partner) {
    return Receipts.reset(partner);
  }

  private static XtId xt(long number) {
    return new XtId(AbiWord.of(number));
  }
}
