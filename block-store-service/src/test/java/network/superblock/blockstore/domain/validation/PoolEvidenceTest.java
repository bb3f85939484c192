package network.superblock.blockstore.domain.validation;

import static network.superblock.protocol.block.BlockFault.MALFORMED_RECEIPTS;
import static network.superblock.protocol.block.BlockFault.STRAY_COORDINATOR_CALL;
import static network.superblock.protocol.block.BlockFault.STRAY_XT_TRANSACTION;
import static network.superblock.protocol.block.BlockFault.WRONG_PROOFS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import network.superblock.blockstore.domain.validation.BlockValidity.Invalid;
import network.superblock.blockstore.domain.validation.BlockValidity.Valid;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.block.ContractLog;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.BlockLimits;
import network.superblock.protocol.block.Receipts;
import network.superblock.protocol.block.SyntheticBlock;
import org.junit.jupiter.api.Test;

/** Rule 4 holds although the block store sees no receipt of the mempool section. */
class PoolEvidenceTest {

  private static final int TOP = BlockScenario.LOCAL;

  private final BlockScenario scenario = new BlockScenario();
  private final SyntheticBlock withoutTop = new SyntheticBlock(scenario.parent).local("local");

  PoolEvidenceTest() {
    scenario.block.shownReceipts = TOP;
    scenario.block.begins = 2;
    scenario.block.provesBegins = true;
    withoutTop.shownReceipts = 0;
  }

  @Test
  void acceptsATopWhateverTheMempoolSectionHasLogged() {
    scenario.block.receipts.set(BlockScenario.LOCAL, Receipts.success(emptyLogs(132_000)));

    assertThat(scenario.check()).isEqualTo(scenario.valid());
    assertThat(scenario.block.seal().size()).isLessThan(10_000);
  }

  @Test
  void readsAsManyLogsOfALegAsTheGasLimitAllows() {
    var logs = emptyLogs((int) (BlockLimits.MAX_GAS_LIMIT / 375));
    // This is the first of the second xT's two transactions, which sends no message.
    scenario.block.receipts.set(BlockScenario.SECOND_BEGIN + 1, Receipts.success(logs));

    assertThat(scenario.check()).isInstanceOf(Valid.class);
  }

  @Test
  void refusesAMempoolSectionThatOpensTheMailboxAgain() {
    scenario.block.begins = 3;
    assertFault(STRAY_COORDINATOR_CALL, scenario.check());
  }

  @Test
  void refusesATopWhoseSequencerHidesThat() {
    scenario.block.provesBegins = false;
    assertFault(WRONG_PROOFS, scenario.check());
  }

  @Test
  void refusesALegInTheMempoolSection() {
    scenario.block.transactions.set(BlockScenario.LOCAL, SyntheticBlock.transaction("first"));
    assertFault(STRAY_XT_TRANSACTION, scenario.check());
  }

  /** The block itself may be right, so this verdict must not cost the rollup its blocks. */
  @Test
  void blamesTheEvidenceIfItLacksAReceiptOfTheTop() {
    scenario.block.shownReceipts = TOP - 1;
    assertFault(MALFORMED_RECEIPTS, scenario.check());
  }

  @Test
  void needsNoEvidenceIfTheBloomFilterShowsThatTheMailboxStayedClosed() {
    assertThat(checkWithoutTop()).isInstanceOf(Valid.class);
  }

  @Test
  void needsTheMailboxsOwnCountIfTheBloomFilterIsFull() {
    withoutTop.bloom = Bytes.fromHex("ff".repeat(256));
    assertFault(WRONG_PROOFS, checkWithoutTop());

    withoutTop.provesBegins = true;
    assertThat(checkWithoutTop()).isInstanceOf(Valid.class);

    withoutTop.begins = 1;
    assertFault(STRAY_COORDINATOR_CALL, checkWithoutTop());
  }

  @Test
  void takesTheProofThatTheMailboxIsNotDeployedYet() {
    withoutTop.bloom = Bytes.fromHex("ff".repeat(256));
    withoutTop.provesBegins = true;
    withoutTop.mailboxContract = Address.fromHex("dd".repeat(20));
    withoutTop.hasStorage = false;

    assertThat(checkWithoutTop()).isInstanceOf(Valid.class);
  }

  @Test
  void refusesABloomFilterOfAnotherSize() {
    withoutTop.bloom = Bytes.EMPTY;
    assertFault(BlockFault.MALFORMED_BLOCK, checkWithoutTop());
  }

  private BlockValidity checkWithoutTop() {
    var expected =
        new ExpectedBlock(
            SyntheticBlock.CHAIN,
            scenario.parent,
            Collections.emptySortedMap(),
            withoutTop.timestamp);
    return BlockScenario.check(expected, withoutTop.seal());
  }

  private static ContractLog[] emptyLogs(int count) {
    var log = new ContractLog(Address.fromHex("a1".repeat(20)), List.of(), Bytes.EMPTY);
    return Collections.nCopies(count, log).toArray(ContractLog[]::new);
  }

  private static void assertFault(BlockFault fault, BlockValidity validity) {
    assertThat(validity)
        .isInstanceOfSatisfying(Invalid.class, it -> assertThat(it.fault()).isEqualTo(fault));
  }
}
