package network.superblock.blockstore.domain.validation;

import static network.superblock.protocol.block.SyntheticBlock.MAILBOX;
import static network.superblock.protocol.block.SyntheticBlock.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.TreeMap;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.Vectors;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.block.SyntheticBlock;
import org.junit.jupiter.api.Test;

/** See docs/spec/block-store.md, "The code of the mailbox". */
class MailboxCodeCheckTest {

  private static final Hash32 KNOWN = Vectors.hash("the mailbox's code");

  private final BlockScenario scenario = new BlockScenario();
  private final BlockCheck check =
      new MailboxCodeCheck(new BlockValidation(MAILBOX, SCHEDULE), MAILBOX, KNOWN);

  @Test
  void theKnownCodePasses() {
    var block = scenario.block.withCode(KNOWN).seal();
    assertThat(check.check(scenario.expected(), block)).isEqualTo(scenario.valid());
  }

  @Test
  void otherCodeIsRejectedAndBreaksNoXt() {
    assertThat(check.check(scenario.expected(), scenario.block.seal()))
        .isInstanceOfSatisfying(
            BlockValidity.Invalid.class,
            invalid -> assertThat(invalid.fault()).isEqualTo(BlockFault.WRONG_MAILBOX_CODE));
    assertThat(BlockFault.WRONG_MAILBOX_CODE.breaksAnXt()).isFalse();
  }

  @Test
  void aUserWhoFundsTheAddressAndFillsTheBloomFilterGriefsNoBlock() {
    var block =
        new SyntheticBlock(scenario.parent).withCode(Keccak256.hash(Bytes.EMPTY)).local("user");
    block.bloom = Bytes.fromHex("ff".repeat(256));
    block.shownReceipts = 0;
    block.provesBegins = true;
    block.hasStorage = false;
    var expected =
        new ExpectedBlock(block.chain, scenario.parent, new TreeMap<>(), block.timestamp);
    assertThat(check.check(expected, block.seal())).isInstanceOf(BlockValidity.Valid.class);
  }
}
