package network.superblock.acceptance;

import static java.util.Objects.requireNonNull;
import static network.superblock.acceptance.TestDevnet.ON_L1;
import static network.superblock.acceptance.TestDevnet.superblockOf;
import static network.superblock.protocol.queue.StatusName.FINALIZED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import network.superblock.api.superblock.SuperblockState;
import network.superblock.api.xt.XtReport;
import network.superblock.contracts.SettlementContract;
import network.superblock.devnet.demo.Demo;
import network.superblock.devnet.setup.Accounts;
import network.superblock.ethereum.Hash32;
import network.superblock.messages.Topic;
import network.superblock.protocol.SuperblockNumber;
import network.superblock.protocol.XtId;
import network.superblock.testkit.RawTopics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The settlement authority takes back superblocks that were final, twice in a row. */
@Timeout(400)
@WholeNetwork
class RollBackIT {

  private static final long GAS = 200_000;

  private final TestDevnet network;

  RollBackIT(TestDevnet network) {
    this.network = network;
  }

  /** An xT that is final, the superblock that held it, and the blocks that hold it. */
  private record Settled(XtId xt, long superblock, Hash32 hash, List<XtReport.XtBlock> blocks) {}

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
    assertThat(superblock.hash()).isEqualTo(onL1.hash());
  }

  @Test
  void aRollBackOfMoreXtsThanOneRecordHoldsSettlesInBatches() {
    var service = network.devnet().plan().service("superblock-service");
    network.devnet().services().stop(service);
    network
        .devnet()
        .services()
        .start(List.of(service.with("superblock.publishing.max-void-xts", 4)));
    try (var topics = new RawTopics(network.devnet().endpoints().kafka())) {
      var sent =
          IntStream.range(0, 12)
              .mapToObj(user -> network.send(Demo.PINGPONG, Accounts.user(user)))
              .toList();
      var settled = sent.stream().map(this::finalized).toList();
      topics.limitRecords(Topic.SUPERBLOCK, 1_100);
      try {
        rollBackTo(settled.stream().mapToLong(Settled::superblock).min().orElseThrow() - 1);
        settled.forEach(this::settlesAgain);
      } finally {
        topics.limitRecords(Topic.SUPERBLOCK, Topic.SUPERBLOCK.maxMessageBytes());
      }
      assertThat(settled.stream().map(each -> superblockOf(network.report(each.xt()))).distinct())
          .hasSizeGreaterThan(1);
    } finally {
      network.devnet().services().stop(service);
      network.devnet().services().start(List.of(service));
    }
  }

  private Settled finalized(SentXt sentXt) {
    var report = sentXt.end();
    assertThat(report.status()).as("%s", report).isEqualTo(FINALIZED);
    var superblock = superblockOf(report);
    var hash = network.superblock(superblock).hash();
    return new Settled(sentXt.request().id(), superblock, hash, requireNonNull(report.blocks()));
  }

  private void rollBackTo(long lastValid) {
    var input = SettlementContract.rollBack(number(lastValid));
    Accounts.owner().transact(network.l1(), Optional.of(ON_L1.settlement()), input, GAS);
  }

  private void settlesAgain(Settled before) {
    network.awaitRollBackOf(before.xt());
    assertThat(network.superblocks().get(before.hash().toString()).status())
        .isEqualTo(SuperblockState.ROLLED_BACK);
    var report = network.finalized(before.xt());
    assertThat(report.blocks()).as("no chain goes back").isEqualTo(before.blocks());
    var superblock = network.superblock(superblockOf(report));
    assertThat(superblock.hash()).isNotEqualTo(before.hash());
    assertThat(superblock.includedXts()).contains(before.xt());
    for (var block : before.blocks()) {
      var mined = network.rollup(block.chainId()).block(block.number().value());
      assertThat(block.hash()).hasToString(mined.get("hash").asString());
    }
  }

  private static SuperblockNumber number(long number) {
    return new SuperblockNumber(number);
  }
}
