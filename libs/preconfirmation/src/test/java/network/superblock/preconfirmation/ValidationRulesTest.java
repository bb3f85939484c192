package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.Samples.GENESIS;
import static network.superblock.preconfirmation.Samples.KEY;
import static network.superblock.preconfirmation.Samples.OTHER_KEY;
import static network.superblock.preconfirmation.Samples.address;
import static network.superblock.preconfirmation.Samples.hash;
import static network.superblock.preconfirmation.Samples.preconfirmation;
import static network.superblock.preconfirmation.Samples.signed;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.gossip.api.Verdict;
import network.superblock.preconfirmation.api.SdkConfig;
import network.superblock.preconfirmation.lookahead.FixedLookahead;
import network.superblock.preconfirmation.lookahead.Lookahead;
import network.superblock.preconfirmation.lookahead.NoopLookahead;
import network.superblock.preconfirmation.lookahead.ScheduledLookahead;
import network.superblock.preconfirmation.lookahead.SlotAssignment;
import network.superblock.preconfirmation.ssz.PreconfCommitment;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.LinkRule;
import network.superblock.preconfirmation.validation.TxListRules;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.junit.jupiter.api.Test;

/** Tests each rule of validation. */
class ValidationRulesTest {

  /** The time of block 1. */
  private static final Instant NOW = Instant.ofEpochSecond(1_000_001);

  private static final SdkConfig CONFIG = SdkConfig.forChain(Samples.CHAIN, Samples.SLASHER);
  private static final Lookahead ANYTIME = new NoopLookahead(KEY.address());
  private static final KnownCommitment PARENT = known(preconfirmation(1, GENESIS));
  private static final Optional<ConfirmedTip> TIP = Optional.of(ConfirmedTip.at(0));

  @Test
  void form() {
    var empty = changed(preconfirmation(1, GENESIS), 1, 1_000_001, 100, Hash32.ZERO, GENESIS);
    var rules = rules(CONFIG, ANYTIME);
    is(
        rules.validateFormat(signed(empty, KEY)),
        ValidationReason.PRECONF_BASIC,
        Verdict.REJECT,
        true);
    var other = new PreconfCommitment(preconfirmation(1, GENESIS), address(1));
    is(
        rules.validateFormat(Samples.SIGNATURES.sign(other, KEY)),
        ValidationReason.SLASHER_MISMATCH,
        Verdict.IGNORE,
        false);
    assertThat(rules.validateFormat(signed(preconfirmation(1, GENESIS), KEY)).isValid()).isTrue();
  }

  @Test
  void schedule() {
    var child = known(preconfirmation(1, GENESIS));
    var time = child.preconfirmation().timestamp();
    var end = child.preconfirmation().submissionWindowEnd();
    var wrong = new NoopLookahead(OTHER_KEY.address());
    is(validate(wrong, child), ValidationReason.WRONG_SLOT_SIGNER, Verdict.IGNORE, false);
    is(
        validate((_, _) -> new SlotAssignment.Impossible(), child),
        ValidationReason.WRONG_SLOT_SIGNER,
        Verdict.IGNORE,
        false);
    is(
        validate((_, _) -> new SlotAssignment.Unknown(), child),
        ValidationReason.MISSING_SCHEDULE,
        Verdict.IGNORE,
        false);
    is(validate(ending(end.next()), child), ValidationReason.SLOT_GRACE, Verdict.IGNORE, false);
    assertThat(validate(ending(end.next()), child).isValid()).as("valid for us").isTrue();
    is(
        validate(ending(end.next().next()), child),
        ValidationReason.SLOT_DRIFT,
        Verdict.IGNORE,
        false);
    is(validate(ending(end), child), ValidationReason.NONE, Verdict.ACCEPT, false);
    assertThat(time).isNotNull();
    var soft =
        TestNode.config(it -> it.rules = new SdkConfig.Rules(true, Duration.ofSeconds(1), false));
    var outcome = rules(soft, wrong).validate(child, Optional.empty(), TIP);
    assertThat(outcome.status()).isEqualTo(ValidationOutcome.Status.PENDING);
    assertThat(outcome.penalize()).isFalse();
  }

  @Test
  void aBlockOfTheFarFutureWaitsForItsTime() {
    var inTime = preconfirmation(1, GENESIS);
    var soon = known(changed(inTime, 1, 1_000_013, 100, hash(1), GENESIS));
    is(validate(ANYTIME, soon), ValidationReason.NONE, Verdict.ACCEPT, false);
    var early = known(changed(inTime, 1, 1_000_014, 100, hash(1), GENESIS));
    is(validate(ANYTIME, early), ValidationReason.MISSING_SCHEDULE, Verdict.IGNORE, false);
    assertThat(validate(ANYTIME, early).status()).isEqualTo(ValidationOutcome.Status.PENDING);
    var others = new NoopLookahead(OTHER_KEY.address());
    is(validate(others, early), ValidationReason.WRONG_SLOT_SIGNER, Verdict.IGNORE, false);
  }

  @Test
  void links() {
    var child = preconfirmation(2, PARENT.hash());
    is(link(child, Optional.of(PARENT)), ValidationReason.NONE, Verdict.ACCEPT, false);
    is(link(child, Optional.empty()), ValidationReason.MISSING_PARENT, Verdict.IGNORE, false);
    var zero = changed(child, 2, 1_000_002, 100, hash(1), Hash32.ZERO);
    is(link(zero, Optional.empty()), ValidationReason.MISSING_PARENT, Verdict.IGNORE, false);
    var first = changed(child, 1, 1_000_001, 100, hash(1), Hash32.ZERO);
    is(link(first, Optional.empty()), ValidationReason.NONE, Verdict.ACCEPT, false);
    var genesis = changed(child, 0, 1_000_000, 100, hash(1), Hash32.ZERO);
    assertThat(rules(CONFIG, ANYTIME).validate(known(genesis), Optional.empty(), Optional.empty()))
        .isEqualTo(ValidationOutcome.valid());
    var beforeGenesis = changed(child, 0, 1_000_000, 100, hash(1), hash(5));
    is(
        rules(CONFIG, ANYTIME).validate(known(beforeGenesis), Optional.empty(), Optional.empty()),
        ValidationReason.MISSING_PARENT,
        Verdict.IGNORE,
        false);
    var skipping = changed(child, 3, 1_000_003, 100, hash(1), PARENT.hash());
    is(link(skipping, Optional.of(PARENT)), ValidationReason.BLOCK_NUMBER, Verdict.IGNORE, false);
    var again = changed(child, 1, 1_000_002, 100, hash(1), PARENT.hash());
    is(link(again, Optional.of(PARENT)), ValidationReason.BLOCK_NUMBER, Verdict.IGNORE, false);
    var late = changed(child, 2, 1_000_001, 100, hash(1), PARENT.hash());
    is(link(late, Optional.of(PARENT)), ValidationReason.BLOCK_PARAMS, Verdict.IGNORE, false);
    var anchor = changed(child, 2, 1_000_002, 99, hash(1), PARENT.hash());
    is(link(anchor, Optional.of(PARENT)), ValidationReason.BLOCK_PARAMS, Verdict.IGNORE, false);
  }

  @Test
  void theTip() {
    var rules = rules(CONFIG, ANYTIME);
    var child = known(preconfirmation(2, PARENT.hash()));
    var above = Optional.of(ConfirmedTip.at(2));
    is(
        rules.validate(child, Optional.empty(), above),
        ValidationReason.STALE,
        Verdict.IGNORE,
        false);
    var at = Optional.of(ConfirmedTip.at(1));
    is(rules.validate(child, Optional.empty(), at), ValidationReason.NONE, Verdict.ACCEPT, false);
    var named = Optional.of(new ConfirmedTip(UInt256.of(1), Optional.of(PARENT.hash())));
    is(
        rules.validate(child, Optional.empty(), named),
        ValidationReason.NONE,
        Verdict.ACCEPT,
        false);
    var other = Optional.of(new ConfirmedTip(UInt256.of(1), Optional.of(hash(5))));
    is(
        rules.validate(child, Optional.empty(), other),
        ValidationReason.PARENT_HASH_MISMATCH,
        Verdict.IGNORE,
        false);
  }

  @Test
  void nobodyIsBlamedForAPromiseThatWhoeverKnowsALaterTipFindsValid() {
    var rules = rules(CONFIG, ANYTIME);
    var skipping =
        known(
            changed(preconfirmation(3, PARENT.hash()), 3, 1_000_003, 100, hash(1), PARENT.hash()));
    var later = Optional.of(ConfirmedTip.at(2));
    is(
        rules.validate(skipping, Optional.empty(), later),
        ValidationReason.NONE,
        Verdict.ACCEPT,
        false);
    var behind = rules.validate(skipping, Optional.of(PARENT), TIP);
    is(behind, ValidationReason.BLOCK_NUMBER, Verdict.IGNORE, false);
  }

  @Test
  void aWindowsEndMayShareTheNumberWhereTheSwitchSaysSo() {
    var p = PARENT.preconfirmation();
    var end =
        known(
            new Preconfirmation(
                true,
                p.blockNumber(),
                p.timestamp(),
                p.gasLimit(),
                p.coinbase(),
                p.anchorBlockNumber(),
                Hash32.ZERO,
                p.parentPreconfirmationHash(),
                p.submissionWindowEnd(),
                p.proverAuth(),
                p.proposalId()));
    var child = known(changed(p, 1, 1_000_005, 100, hash(1), end.hash()));
    var off = rules(CONFIG, ANYTIME).validate(child, Optional.of(end), TIP);
    is(off, ValidationReason.BLOCK_NUMBER, Verdict.IGNORE, false);
    var on =
        TestNode.config(it -> it.rules = new SdkConfig.Rules(false, Duration.ofSeconds(1), true));
    is(
        rules(on, ANYTIME).validate(child, Optional.of(end), TIP),
        ValidationReason.NONE,
        Verdict.ACCEPT,
        false);
  }

  @Test
  void transactionLists() {
    is(TxListRules.validate(Samples.txList(1)), ValidationReason.NONE, Verdict.ACCEPT, false);
    is(
        TxListRules.validate(RawTxList.notFound(hash(1))),
        ValidationReason.EMPTY_TXLIST,
        Verdict.REJECT,
        true);
    var body = ByteString.copyFromUtf8("body");
    is(
        TxListRules.validate(new RawTxList(Hash32.ZERO, body)),
        ValidationReason.ZERO_HASH_TXLIST,
        Verdict.REJECT,
        true);
    is(
        TxListRules.validate(new RawTxList(hash(1), body)),
        ValidationReason.TXLIST_HASH_MISMATCH,
        Verdict.REJECT,
        true);
    var huge = RawTxList.of(ByteString.copyFrom(new byte[RawTxList.MAX_TXLIST + 1]));
    is(TxListRules.validate(huge), ValidationReason.TXLIST_TOO_LARGE, Verdict.REJECT, true);
  }

  @Test
  void schedulesTellKnownUnknownAndImpossibleApart() {
    var fixed = new FixedLookahead(1000, 12, List.of(address(1), address(2)));
    var end = UInt256.of(1012);
    assertThat(fixed.assignmentOf(UInt256.of(999), end)).isEqualTo(new SlotAssignment.Impossible());
    for (var time : List.of(1001L, 1012L)) {
      assertThat(fixed.assignmentOf(UInt256.of(time), end))
          .isEqualTo(new SlotAssignment.Known(address(1), end));
    }
    assertThat(fixed.assignmentOf(UInt256.of(1013), end))
        .isEqualTo(new SlotAssignment.Known(address(2), UInt256.of(1024)));
    for (var time : List.of(Long.MAX_VALUE - 1, Long.MAX_VALUE)) {
      assertThat(fixed.assignmentOf(UInt256.of(time), end))
          .as("a slot whose end is no time")
          .isEqualTo(new SlotAssignment.Impossible());
    }
    var told = new ScheduledLookahead(10);
    assertThat(told.assignmentOf(UInt256.of(5), end)).isEqualTo(new SlotAssignment.Unknown());
    told.learn(10, 20, address(1));
    told.learn(30, 40, address(2));
    assertThat(told.assignmentOf(UInt256.of(10), end)).isEqualTo(new SlotAssignment.Unknown());
    assertThat(told.assignmentOf(UInt256.of(20), end))
        .isEqualTo(new SlotAssignment.Known(address(1), UInt256.of(20)));
    assertThat(told.assignmentOf(UInt256.of(25), end))
        .as("its turn may still be told")
        .isEqualTo(new SlotAssignment.Unknown());
    told.learnVacant(20, 30);
    assertThat(told.assignmentOf(UInt256.of(25), end)).isEqualTo(new SlotAssignment.Impossible());
    assertThat(told.assignmentOf(UInt256.of(45), end)).isEqualTo(new SlotAssignment.Unknown());
  }

  private static Lookahead ending(UInt256 end) {
    return (_, _) -> new SlotAssignment.Known(KEY.address(), end);
  }

  private static ValidationOutcome validate(Lookahead lookahead, KnownCommitment child) {
    return rules(CONFIG, lookahead).validate(child, Optional.empty(), TIP);
  }

  private static ValidationOutcome link(Preconfirmation child, Optional<KnownCommitment> parent) {
    return rules(CONFIG, ANYTIME).validate(known(child), parent, TIP);
  }

  private static CommitmentRules rules(SdkConfig config, Lookahead lookahead) {
    return new CommitmentRules(config, lookahead, LinkRule.DEFAULT, () -> NOW);
  }

  private static KnownCommitment known(Preconfirmation preconfirmation) {
    return KnownCommitment.of(KEY.address(), signed(preconfirmation, KEY));
  }

  private static Preconfirmation changed(
      Preconfirmation p, long number, long time, long anchor, Hash32 list, Hash32 parent) {
    return new Preconfirmation(
        p.eop(),
        UInt256.of(number),
        UInt256.of(time),
        p.gasLimit(),
        p.coinbase(),
        UInt256.of(anchor),
        list,
        parent,
        p.submissionWindowEnd(),
        p.proverAuth(),
        p.proposalId());
  }

  private static void is(
      ValidationOutcome outcome, ValidationReason reason, Verdict verdict, boolean penalize) {
    assertThat(outcome.reason()).isEqualTo(reason);
    assertThat(outcome.verdict()).isEqualTo(verdict);
    assertThat(outcome.penalize()).isEqualTo(penalize);
  }
}
