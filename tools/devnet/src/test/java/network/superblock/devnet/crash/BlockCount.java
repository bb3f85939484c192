package network.superblock.devnet.crash;

import java.net.URI;
import java.util.regex.Pattern;
import network.superblock.testkit.RunningService;

/**
 * Counts the blocks that a rollup's execution client has adopted, by its sequencer's metrics.
 *
 * @param late the blocks that were adopted more than 250 ms after they were due
 */
record BlockCount(URI sequencer, long all, long late) {

  static BlockCount of(URI sequencer) {
    var metrics = new RunningService(sequencer).get("/actuator/prometheus").body();
    var all = bucket(metrics, "+Inf");
    return new BlockCount(sequencer, all, all - bucket(metrics, "0.25"));
  }

  /** Counts the blocks that came after this count. */
  BlockCount since() {
    var now = of(sequencer);
    return new BlockCount(sequencer, now.all - all, now.late - late);
  }

  private static long bucket(String metrics, String seconds) {
    var line =
        "superblock_sequencer_block_delay_seconds_bucket.*le=\"%s\".* (\\d+)"
            .formatted(Pattern.quote(seconds));
    return Long.parseLong(
        Pattern.compile(line).matcher(metrics).results().findFirst().orElseThrow().group(1));
  }
}
