package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.ON_L1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import network.superblock.contracts.SettlementContract;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

/** The settlement authority takes back superblocks that were final, twice in a row. */
@Timeout(400)
@WholeNetwork
class RollBackTest {

  private static final long GAS = 200_000;

  private final TestDevnet network;

  RollBackTest(TestDevnet network) {
    this.network = network;
  }

  /** An xT that is final, the superblock that held it, and the blocks that hold it. */
  private record Settled(XtId xt, long superblock, Hash32 hash, JsonNode blocks) {}

  @Test
  void theSameBlocksSettleAgainInOtherSuperblocks() {
    var first = finalized(network.send(Demo.PINGPONG, Accounts.user(15)));
    var second = finalized(network.sendBack(Demo.BRIDGE, Accounts.user(13)));
    assertThat(second.superblock()).isGreaterThan(first.superblock());

    rollBackTo(second.superblock() - 1);
    rollBackTo(first.superblock() - 1);

    settlesAgain(first);
    settlesAgain(second);
    var superblock = network.superblock(first.superblock());
    var onL1 = network.settlement(SettlementContract.superblock(number(first.superblock())));
    assertThat(superblock.get("hash").asString()).isEqualTo(onL1.hash().toString());
  }

  private Settled finalized(SentXt sentXt) {
    var report = sentXt.end();
    assertThat(report.get("status").asString()).as("%s", report).isEqualTo("FINALIZED");
    var superblock = report.get("superblock").asLong();
    var hash = Hash32.fromHex(network.superblock(superblock).get("hash").asString());
    return new Settled(sentXt.request().id(), superblock, hash, report.get("blocks"));
  }

  private void rollBackTo(long lastValid) {
    var input = SettlementContract.rollBack(number(lastValid));
    Accounts.owner().transact(network.l1(), Optional.of(ON_L1.settlement()), input, GAS);
  }

  private void settlesAgain(Settled before) {
    network.queue().reached(before.xt(), "ROLLED_BACK");
    assertThat(network.superblock(before.hash()).get("status").asString()).isEqualTo("ROLLED_BACK");
    var report = network.queue().end(before.xt());
    assertThat(report.get("status").asString()).as("%s", report).isEqualTo("FINALIZED");
    assertThat(report.get("blocks")).as("no chain goes back").isEqualTo(before.blocks());
    var superblock = network.superblock(report.get("superblock").asLong());
    assertThat(superblock.get("hash").asString()).isNotEqualTo(before.hash().toString());
    assertThat(superblock.get("includedXts").valueStream())
        .anyMatch(xt -> xt.asString().equals(before.xt().toString()));
    for (var block : before.blocks()) {
      var chain = new ChainId(block.get("chainId").asLong());
      var number = block.get("number").asLong();
      assertThat(network.rollup(chain).block(number).get("hash")).isEqualTo(block.get("hash"));
    }
  }

  private static SuperblockNumber number(long number) {
    return new SuperblockNumber(number);
  }
}
