package network.superblock.sequencer.domain.opstack;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.RewindReport;
import network.superblock.sequencer.domain.TestRollup;
import org.junit.jupiter.api.Test;

/** op-node rewinds more than once before the block store has responded. */
class PendingReportsTest {

  private static final BlockRef OLD_4 = block(4, 0);
  private static final BlockRef OLD_5 = block(5, 0);
  private static final BlockRef OLD_6 = block(6, 0);
  private static final BlockRef NEW_5 = block(5, 1);
  private static final BlockRef NEW_6 = block(6, 1);

  private final PendingReports reports = new PendingReports();

  @Test
  void aNewBlockEndsOnlyTheReportsThatStartBelowIt() {
    rewind(OLD_4, OLD_5);
    var later = rewind(block(7, 1), block(8, 1));

    reports.accept(NEW_5);
    assertThat(pending()).containsExactly(later);

    reports.accept(block(8, 2));
    assertThat(pending()).isEmpty();
  }

  @Test
  void aBlockThatAnyRewindHasDroppedEndsNoReport() {
    var first = rewind(OLD_5, OLD_6);
    var second = rewind(OLD_4, NEW_6);

    reports.accept(OLD_6);
    reports.accept(NEW_6);

    assertThat(pending()).containsExactly(first, second);
  }

  @Test
  void eachRewoundVerdictRespondsToOneReportWithThatHead() {
    var first = rewind(OLD_4, OLD_5);
    var second = rewind(OLD_4, OLD_5);

    reports.rewound(OLD_4);
    reports.rewound(block(3, 0));
    reports.accept(OLD_5);
    assertThat(pending()).containsExactly(first, second);

    reports.rewound(OLD_4);
    reports.accept(OLD_5);
    assertThat(pending()).isEmpty();
  }

  private RewindReport rewind(BlockRef common, BlockRef dropped) {
    var report = new RewindReport(TestRollup.US, common, dropped.hash());
    reports.add(report, Set.of(dropped));
    return report;
  }

  private List<RewindReport> pending() {
    var pending = new ArrayList<RewindReport>();
    reports.forEach(pending::add);
    return pending;
  }

  private static BlockRef block(int number, int fork) {
    return new BlockRef(new BlockNumber(number), AbiWord.of(100 * fork + number));
  }
}
