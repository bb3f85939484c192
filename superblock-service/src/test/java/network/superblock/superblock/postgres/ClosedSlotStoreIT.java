package network.superblock.superblock.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.messages.Sender;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SettlementEvent;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.service.postgres.DeposedException;
import network.superblock.superblock.Refusal;
import network.superblock.superblock.check.SlotScript;
import network.superblock.superblock.check.SlotScript.WrittenSlot;
import network.superblock.superblock.domain.L1Change;
import network.superblock.superblock.domain.L1Change.RolledBack;
import network.superblock.superblock.domain.StoredSettlement;
import network.superblock.superblock.domain.SuperblockProgress;
import network.superblock.superblock.postgres.ClosedSlotStore.SlotResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeping closed slots in a real Postgres. */
@Tag("acceptance")
class ClosedSlotStoreIT {

  private final TestDatabase database = TestDatabase.of(ClosedSlotStoreIT.class);
  private final SlotScript script = new SlotScript();

  @Test
  void beginsAtTheBeginning() {
    assertThat(database.takeOver()).isEqualTo(SlotLogPosition.BEGINNING);
    assertThat(settlement().candidates()).isEmpty();
  }

  @Test
  void queuesASoundSuperblockAndKnowsWhereToGoOn() {
    var written = script.build();

    assertThat(database.keepAt(TestDatabase.check(written), 17))
        .isEqualTo(new SlotResult.Queued(number(1)));

    assertThat(database.takeOver()).isEqualTo(TestDatabase.positionAt(17));
    var candidate = database.candidate(1);
    assertThat(candidate.hash()).isEqualTo(written.built().hash());
    assertThat(candidate.progress()).isEqualTo(new SuperblockProgress.Queued());
    assertThat(candidate.header().slot()).isEqualTo(written.closed().slot());
    assertThat(database.events()).containsExactly("superblock-queued");
    assertThat(hashes("SELECT hash FROM superblock_block ORDER BY chain_id"))
        .isEqualTo(written.built().heads().values().stream().map(ChainHead::hash).toList());
    assertThat(hashes("SELECT xt_id AS hash FROM superblock_xt ORDER BY position"))
        .isEqualTo(
            written.built().xts().values().stream().map(xt -> xt.ids().getFirst().hash()).toList());
  }

  @Test
  void keepsASlotOnce() {
    var slot = TestDatabase.check(script.build());
    database.keepAt(slot, 17);

    assertThat(database.keepAt(slot, 17)).isEqualTo(new SlotResult.Skipped());
    assertThat(database.events()).containsExactly("superblock-queued");
  }

  @Test
  void movesOnAfterASlotWithoutASuperblock() {
    var unbuilt = new SlotCheckResult.Unbuilt(script.pass().closed(), TestDatabase.CLOSED);

    assertThat(database.keepAt(unbuilt, 9)).isEqualTo(new SlotResult.Skipped());
    assertThat(database.takeOver()).isEqualTo(TestDatabase.positionAt(9));
  }

  @Test
  void refusesAnUnsoundSuperblockAndEverythingOnIt() {
    database.keep(script.build());

    assertThat(database.keep(unsound(script.build())))
        .isEqualTo(new SlotResult.Refused(new Refusal(number(2), "it is wrong", number(1), false)));
    assertThat(database.keep(script.build()))
        .isEqualTo(
            new SlotResult.Refused(
                new Refusal(
                    number(3), "its parent is not the last valid superblock", number(1), false)));

    assertThat(settlement().highest()).isEqualTo(number(1));
    assertThat(database.settlement.refusal().block())
        .hasValueSatisfying(refusal -> assertThat(refusal.number()).isEqualTo(number(2)));
    assertThat(database.events())
        .containsExactly("superblock-queued", "superblock-refused", "superblock-refused");
  }

  /** The log may be ahead of what this service has read of L1. */
  @Test
  void goesOnAfterTheLastValidOneOnceARollBackIsInTheLog() {
    database.keep(script.build());
    var first = script.settled();
    var second = script.build();
    database.keep(second);
    database.keep(unsound(script.build()));
    database.rollBack(script, new RollBackFinalized(1, first));

    assertThat(database.keep(script.build())).isEqualTo(new SlotResult.Queued(number(2)));

    assertThat(settlement().highest()).isEqualTo(number(2));
    assertThat(database.settlement.refusal().block()).isEmpty();
    assertThat(database.events())
        .containsExactly(
            "superblock-queued",
            "superblock-queued",
            "superblock-refused",
            "superblock-rolled-back",
            "superblock-rolled-back",
            "superblock-queued");
  }

  @Test
  void aSuperblockThatTheLeaderBuiltWithoutKnowingOfARollBackIsVoidToo() {
    database.keep(script.build());
    var first = script.settled();
    var second = keep();
    apply(new RolledBack(1, number(1), first.hash(), new L1BlockRef(9, AbiWord.of(9))));
    var third = script.build();

    assertThat(database.keep(third)).isEqualTo(new SlotResult.Outdated(number(3)));

    var rollBack = new RollBackFinalized(1, first);
    assertThat(database.announced()).containsExactly(rollBack, rollBack);
    database.rollBack(script, rollBack);
    assertThat(returnAll(10)).containsExactlyElementsOf(xtsOf(second, third));
  }

  @Test
  void aDeeperRollBackDuringTheFirstLeavesEachXtInOneValidSuperblock() {
    var built = new ArrayList<>(List.of(keep()));
    var first = script.settled();
    built.addAll(List.of(keep(), keep(), keep()));
    database.rollBack(script, new RollBackFinalized(1, first));
    script.read(database.voidXts(script.ledger(), 1).orElseThrow());
    built.add(keep());
    assertThat(keep().built().xts()).as("one new xT and one void one").hasSize(2);

    database.rollBack(script, new RollBackFinalized(2, TestDatabase.GENESIS));
    database.slots.rollBack(database.lease, script.ledger()).block();

    assertThat(returnAll(2))
        .hasSize(6)
        .doesNotHaveDuplicates()
        .containsAll(xtsOf(built.toArray(WrittenSlot[]::new)));
  }

  @Test
  void aHundredThousandXtsSettleAgainInRecordsThatStaySmall() {
    var voided = new ArrayList<XtId>();
    while (voided.size() < 100_000) {
      var slot = script.build(500);
      database.keep(slot);
      voided.addAll(xtsOf(slot));
    }
    apply(new RolledBack(1, number(0), SlotScript.GENESIS, new L1BlockRef(9, AbiWord.of(9))));
    var records = new ArrayList<>(database.announced());
    database.rollBack(script, (SettlementEvent) records.getLast());

    var settled = new ArrayList<XtId>();
    var slots = 0;
    for (; settled.size() < voided.size() && slots < 100; slots++) {
      var batch = database.voidXts(script.ledger(), 5_000);
      batch.ifPresent(script::read);
      batch.ifPresent(records::add);
      var slot = script.pass();
      records.addAll(slot.records());
      assertThat(database.keep(slot)).isInstanceOf(SlotResult.Queued.class);
      settled.addAll(xtsOf(slot));
    }

    assertThat(settled).isEqualTo(voided);
    assertThat(slots).isLessThan(25);
    var sender = Sender.parse("slot-service/a");
    assertThat(records).allMatch(record -> MessageCodec.encode(sender, record).size() < 200_000);
  }

  @Test
  void keepsVoidSuperblocksUntilTheLeaderHasTheirXts() {
    var only = keep();
    database.rollBack(script, new RollBackFinalized(1, TestDatabase.GENESIS));
    database.clock.advance(Duration.ofDays(30));
    var prune = database.settlement.prune(database.lease, Duration.ofDays(7));

    assertThat(prune.block()).isZero();
    assertThat(returnAll(1)).containsExactlyElementsOf(xtsOf(only));
    assertThat(prune.block()).isOne();
  }

  @Test
  void asksForOneRebuildADay() {
    assertThat(refuse().isRebuilding()).isTrue();
    assertThat(((SlotResult.Refused) database.keep(script.build())).refusal().isRebuilding())
        .isFalse();
    assertThat(database.announced()).hasSize(1);
    database.rollBack(script, (SettlementEvent) database.announced().getLast());
    assertThat(database.settlement.refusal().block()).isEmpty();

    database.clock.advance(Duration.ofHours(25));
    assertThat(refuse().isRebuilding()).isTrue();
    database.rollBack(script, (SettlementEvent) database.announced().getLast());

    database.clock.advance(Duration.ofHours(23));
    assertThat(refuse().isRebuilding()).isFalse();
    assertThat(database.announced()).hasSize(2);
    assertThat(settlement().rollBacks()).isZero();
  }

  @Test
  void aRebuildThatNobodyAskedForVoidsNoValidSuperblock() {
    var valid = keep();

    database.rollBack(
        script, new SettlementEvent.RebuildRequested(valid.closed().slot(), TestDatabase.GENESIS));

    assertThat(database.keep(script.build())).isInstanceOf(SlotResult.Refused.class);
    assertThat(database.candidate(1).hash()).isEqualTo(valid.built().hash());
  }

  private WrittenSlot keep() {
    var slot = script.build();
    assertThat(database.keep(slot)).isEqualTo(new SlotResult.Queued(slot.built().number()));
    return slot;
  }

  private Refusal refuse() {
    return ((SlotResult.Refused) database.keep(script.build().withWrongHash())).refusal();
  }

  /** Hands the leader one batch in each slot until none is left, and lists the batches' xTs. */
  private List<XtId> returnAll(int maxXts) {
    var returned = new ArrayList<XtId>();
    for (var batch = database.voidXts(script.ledger(), maxXts);
        batch.isPresent();
        batch = database.voidXts(script.ledger(), maxXts)) {
      assertThat(CommittedBundle.idsOf(batch.get().xts())).hasSizeBetween(1, maxXts);
      returned.addAll(CommittedBundle.idsOf(batch.get().xts()));
      script.read(batch.get());
      script.pass();
    }
    return returned;
  }

  private static List<XtId> xtsOf(WrittenSlot... slots) {
    return Stream.of(slots)
        .flatMap(slot -> CommittedBundle.idsOf(slot.built().xts()).stream())
        .toList();
  }

  @Test
  void refusesToWriteForALeaderThatWasDeposed() {
    database.takeOver();

    assertThatThrownBy(() -> database.keep(script.build())).isInstanceOf(DeposedException.class);
    assertThat(database.events()).isEmpty();
  }

  private static SlotCheckResult unsound(WrittenSlot slot) {
    var sound = TestDatabase.check(slot);
    return new SlotCheckResult.Unsound(
        sound.closed(),
        sound.superblock(),
        sound.settled(),
        sound.rollBacks(),
        "it is wrong",
        /* canBeRebuilt= */ false,
        sound.at());
  }

  private void apply(L1Change change) {
    database.settlement.apply(database.lease, List.of(change)).block();
  }

  private List<Hash32> hashes(String query) {
    return TestDatabase.get(
        database.client.sql(query).mapValue(byte[].class).all().map(Hash32::of).collectList());
  }

  private StoredSettlement settlement() {
    return TestDatabase.get(database.settlement.load());
  }

  private static SuperblockNumber number(long number) {
    return new SuperblockNumber(number);
  }
}
