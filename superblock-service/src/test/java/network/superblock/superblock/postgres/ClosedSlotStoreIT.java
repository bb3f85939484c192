package network.superblock.superblock.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.messages.log.SlotLogPosition;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.RollBackFinalized;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.protocol.superblock.SlotCheckResult;
import network.superblock.service.postgres.DeposedException;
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
        .isEqualTo(new SlotResult.Refused(number(2), "it is wrong", number(1)));
    assertThat(database.keep(script.build()))
        .isEqualTo(
            new SlotResult.Refused(
                number(3), "its parent is not a known valid superblock", number(1)));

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
    var xts = new TreeMap<>(second.built().xts());
    script.read(new RollBackFinalized(1, first, number(3), xts));
    script.pass();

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

  /** The publisher needs to know of each that is void, and of all that they held. */
  @Test
  void announcesARollBackAgainWhenALeaderBuildsWithoutKnowingOfIt() {
    database.keep(script.build());
    var first = script.settled();
    var second = script.build();
    database.keep(second);
    apply(new RolledBack(1, number(1), first.hash(), new L1BlockRef(9, AbiWord.of(9))));
    assertThat(database.announced())
        .containsExactly(new RollBackFinalized(1, first, number(2), second.built().xts()));

    var third = script.build();
    assertThat(database.keep(third)).isEqualTo(new SlotResult.Outdated(number(3)));

    assertThat(settlement().highest()).isEqualTo(number(1));
    var all = new TreeMap<>(second.built().xts());
    all.putAll(third.built().xts());
    assertThat(database.announced())
        .last()
        .isEqualTo(new RollBackFinalized(1, first, number(3), all));
  }

  /** Superblocks that an earlier rollback has made void are no concern of the next one. */
  @Test
  void announcesASecondRollBackOnlyWhatWasBuiltSinceTheFirst() {
    database.keep(script.build());
    var first = script.settled();
    for (var more = 0; more < 3; more++) {
      database.keep(script.build());
    }
    apply(new RolledBack(1, number(1), first.hash(), new L1BlockRef(9, AbiWord.of(9))));
    script.read((RollBackFinalized) database.announced().getLast());
    script.pass();
    var again = script.build();
    assertThat(database.keep(again)).isEqualTo(new SlotResult.Queued(number(2)));

    apply(new RolledBack(2, number(1), first.hash(), new L1BlockRef(12, AbiWord.of(12))));
    assertThat(database.announced())
        .last()
        .isEqualTo(new RollBackFinalized(2, first, number(2), again.built().xts()));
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
