package network.superblock.superblock.postgres;

import static network.superblock.superblock.postgres.TestDatabase.get;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import network.superblock.contracts.SettlementContract.StoredFields;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.message.SettlementEvent.SettledState;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.superblock.SuperblockFault;
import network.superblock.superblock.check.PublishedCheck;
import network.superblock.superblock.check.SlotScript;
import network.superblock.superblock.check.StoredSuperblock;
import network.superblock.superblock.domain.L1Change;
import network.superblock.superblock.domain.L1Change.Finalized;
import network.superblock.superblock.domain.L1Change.Included;
import network.superblock.superblock.domain.L1Change.Reorged;
import network.superblock.superblock.domain.L1Change.RolledBack;
import network.superblock.superblock.domain.L1Inclusion;
import network.superblock.superblock.postgres.AuditStore.Lookup;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is kept of superblocks on L1, and found about them, in a real Postgres. */
@Tag("acceptance")
class AuditStoreIT {

  private static final L1Inclusion WHERE =
      new L1Inclusion(AbiWord.of(0x77), new L1BlockRef(12, AbiWord.of(0x12)));
  private static final SuperblockNumber GENESIS = new SuperblockNumber(0);

  private final TestDatabase database = TestDatabase.of(AuditStoreIT.class);
  private final SlotScript script = new SlotScript();
  private SettledState first;
  private SettledState second;

  @BeforeEach
  void keepTwoSuperblocks() {
    database.keep(script.build());
    first = script.settled();
    database.keep(script.build());
    second = script.settled();
  }

  @Test
  void recomputesASuperblockFromItsRows() {
    assertThat(find(first)).isEqualTo(new Lookup.Nothing());
    apply(included(first));
    var kept = whole(first);
    var parent = get(database.settlement.hashOf(GENESIS));
    var header = kept.header();
    var onL1 = Optional.of(new StoredFields(first.hash(), header.blocksRoot(), header.slot()));
    var another = Optional.of(new StoredFields(second.hash(), header.blocksRoot(), header.slot()));

    assertThat(PublishedCheck.fault(kept, parent, onL1)).isEmpty();
    assertThat(PublishedCheck.fault(kept, parent, Optional.empty())).isEmpty();
    assertThat(PublishedCheck.fault(kept, parent, another).orElseThrow()).contains("L1 holds");
    assertThat(PublishedCheck.fault(kept, Optional.empty(), onL1).orElseThrow()).contains("parent");
    sql(
        "UPDATE superblock_block SET hash = decode(repeat('11', 32), 'hex') WHERE slot = "
            + first.slot());
    assertThat(PublishedCheck.fault(whole(first), parent, onL1).orElseThrow())
        .contains("its blocks and xTs hash to");
  }

  @Test
  void remembersAFaultUntilTheSuperblockIsSoundOrVoid() {
    apply(included(first));
    assertThat(verified(first, Optional.empty())).isFalse();
    var fault = Optional.of("L1 holds another");

    assertThat(verified(first, fault)).isTrue();
    assertThat(verified(first, fault)).isFalse();
    assertThat(database.published.faultAbove(GENESIS).blockOptional())
        .contains(new SuperblockFault(first.number(), fault.get()));
    assertThat(database.events()).endsWith("superblock-mismatched");
    assertThat(verified(first, Optional.empty())).isTrue();
    assertThat(database.published.faultAbove(GENESIS).blockOptional()).isEmpty();
    assertThat(verified(first, fault)).isTrue();
    apply(new RolledBack(1, GENESIS, SlotScript.GENESIS, WHERE.block()));
    assertThat(database.published.faultAbove(GENESIS).blockOptional()).isEmpty();
    assertThat(database.published.faultAbove(GENESIS).map(SuperblockFault::number).blockOptional())
        .isEmpty();
  }

  @Test
  void isDueUntilItWasVerifiedHoweverManyLooksFail() {
    apply(included(first), included(second));

    assertThat(unverified(1)).containsExactly(first.number());
    assertThat(unverified(9)).containsExactly(first.number(), second.number());
    verified(first, Optional.empty());
    assertThat(unverified(9)).containsExactly(second.number());
    verified(second, Optional.of("wrong"));
    assertThat(unverified(9)).isEmpty();
    apply(new Finalized(first.number(), first.hash(), WHERE));
    assertThat(unverified(9)).containsExactly(first.number());
  }

  @Test
  void goesThroughTheFaultyOnesOneByOne() {
    apply(included(first), included(second));
    verified(first, Optional.of("wrong"));
    verified(second, Optional.of("wrong too"));

    assertThat(database.published.faultAbove(GENESIS).map(SuperblockFault::number).blockOptional())
        .contains(first.number());
    assertThat(
            database
                .published
                .faultAbove(first.number())
                .map(SuperblockFault::number)
                .blockOptional())
        .contains(second.number());
    assertThat(
            database
                .published
                .faultAbove(second.number())
                .map(SuperblockFault::number)
                .blockOptional())
        .isEmpty();
  }

  @Test
  void stillFindsAFaultyOneThatL1HasReorgedOut() {
    apply(included(first));
    verified(first, Optional.of("wrong"));
    apply(new Reorged(first.number(), first.hash()));

    assertThat(find(first))
        .isInstanceOfSatisfying(Lookup.Found.class, kept -> assertThat(kept.onL1()).isFalse());
    verified(first, Optional.empty());
    assertThat(find(first)).isEqualTo(new Lookup.Nothing());
  }

  @Test
  void saysThatRowsDoNotRead() {
    apply(included(first), included(second));
    sql("UPDATE superblock SET slot_closed = '\\xff'::bytea WHERE slot = " + first.slot());
    sql("UPDATE superblock_block SET hash = '\\x01'::bytea WHERE slot = " + second.slot());

    assertThat(find(first)).isInstanceOf(Lookup.Damaged.class);
    assertThat(find(second)).isInstanceOf(Lookup.Damaged.class);
  }

  private Lookup find(SettledState superblock) {
    return get(database.published.find(superblock.number()));
  }

  private StoredSuperblock whole(SettledState superblock) {
    return ((Lookup.Found) find(superblock)).superblock();
  }

  private List<SuperblockNumber> unverified(int limit) {
    return get(database.published.unverified(limit).collectList());
  }

  private boolean verified(SettledState superblock, Optional<String> fault) {
    return get(database.published.verified(database.lease, superblock.number(), fault));
  }

  private void apply(L1Change... changes) {
    get(database.settlement.apply(database.lease, Arrays.asList(changes)));
  }

  private void sql(String sql) {
    database.client.sql(sql).then().block();
  }

  private static L1Change included(SettledState superblock) {
    return new Included(superblock.number(), superblock.hash(), WHERE);
  }
}
