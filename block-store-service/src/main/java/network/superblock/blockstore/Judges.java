package network.superblock.blockstore;

import java.time.Duration;
import network.superblock.protocol.ChainId;
import network.superblock.protocol.SlotSchedule;
import network.superblock.protocol.block.BlockJudge;
import network.superblock.protocol.block.BlockValidation;
import network.superblock.protocol.block.BlockValidity;
import network.superblock.protocol.block.ChainRules;
import network.superblock.protocol.block.ExpectedBlock;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.L2Block;

/** The judge of each rollup's blocks. */
final class Judges {

  private final Mailboxes mailboxes;
  private final VerifyingClients clients;
  private final SlotSchedule schedule;
  private final Duration clockTolerance;
  private final BlockMetrics metrics;

  Judges(
      Mailboxes mailboxes,
      VerifyingClients clients,
      SlotSchedule schedule,
      Duration clockTolerance,
      BlockMetrics metrics) {
    this.mailboxes = mailboxes;
    this.clients = clients;
    this.schedule = schedule;
    this.clockTolerance = clockTolerance;
    this.metrics = metrics;
  }

  BlockJudge of(ChainId chain) {
    var checkedBy = clients.isRequiredFor(chain) ? CheckedBy.VERIFYING_CLIENT : CheckedBy.EVIDENCE;
    return new BlockJudge(new ChainRules(this::check, checkedBy, clockTolerance));
  }

  private BlockValidity check(ExpectedBlock expected, L2Block block) {
    var validation = new BlockValidation(mailboxes.of(expected.chain()), schedule);
    return metrics.timed(() -> validation.check(expected, block));
  }
}
