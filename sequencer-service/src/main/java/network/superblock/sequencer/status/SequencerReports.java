package network.superblock.sequencer.status;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.superblock.api.sequencer.SequencerReport;
import network.superblock.api.sequencer.SequencerReport.AlarmReport;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockHeader;
import network.superblock.sequencer.domain.api.SequencerState;
import network.superblock.sequencer.domain.api.SequencerStatus;

/** Converts a sequencer's internal status into its REST API response. */
final class SequencerReports {

  private SequencerReports() {}

  static SequencerReport of(
      ChainId chain,
      Duration blockTime,
      SequencerStatus status,
      Optional<String> outOfSync,
      List<AlarmReport> alarms) {
    return new SequencerReport(
        chain,
        nameOf(status.state()),
        Optional.of(status.head()),
        Optional.of(status.timestamp()),
        blockTime.toSeconds(),
        outOfSync,
        status.outstanding(),
        status.withheld(),
        status.awaitingVerdict(),
        status
            .rejection()
            .map(
                it -> "block %s (%s: %s)".formatted(it.block().number(), it.reason(), it.detail())),
        status.waiting(),
        alarms);
  }

  static SequencerReport waiting(
      ChainId chain,
      Duration blockTime,
      Optional<BlockHeader> head,
      String reason,
      List<AlarmReport> alarms) {
    return new SequencerReport(
        chain,
        "WAITING",
        head.map(BlockHeader::ref),
        head.map(BlockHeader::timestamp),
        blockTime.toSeconds(),
        Optional.of(reason),
        List.of(),
        0,
        0,
        Optional.empty(),
        List.of(),
        alarms);
  }

  private static String nameOf(SequencerState state) {
    return state
        .getClass()
        .getSimpleName()
        .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
        .toUpperCase(Locale.ROOT);
  }
}
