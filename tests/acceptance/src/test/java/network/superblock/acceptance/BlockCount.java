package network.superblock.acceptance;

import static network.superblock.acceptance.TestDevnet.clientAt;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.util.regex.Pattern;
import network.superblock.testkit.RunningService;

/** Counts the blocks that a rollup's execution client adopts, by its sequencer's metrics. */
public final class BlockCount {

  private static final Pattern BUCKET =
      Pattern.compile("superblock_sequencer_block_delay_seconds_bucket.*le=\"([^\"]+)\".* (\\d+)");

  /** A block is late if the next one was due when the client adopted it. */
  private record Blocks(long all, long late) {}

  private final URI sequencer;
  private final long blockSeconds;
  private final Blocks before;
  private final long began;

  private BlockCount(URI sequencer) {
    this.sequencer = sequencer;
    this.blockSeconds = clientAt(sequencer).sequencer().report().blockTime();
    this.before = read();
    this.began = System.nanoTime();
  }

  public static BlockCount start(URI sequencer) {
    return new BlockCount(sequencer);
  }

  /** Returns the number of blocks since the start. */
  public long blocks() {
    return read().all() - before.all();
  }

  /** Asserts that the rollup has never been a whole block behind since the start. */
  public void assertOnTime() {
    var due = Duration.ofNanos(System.nanoTime() - began).toSeconds() / blockSeconds;
    var now = read();
    assertThat(now.late() - before.late()).as("late blocks of %s", sequencer).isZero();
    // A rollup that still stands has not counted its late blocks yet. One may be under way.
    assertThat(now.all() - before.all())
        .as("blocks of %s", sequencer)
        .isGreaterThanOrEqualTo(due - 1);
  }

  private Blocks read() {
    var metrics = new RunningService(sequencer).prometheus();
    var all = 0L;
    var onTime = 0L;
    for (var bucket : BUCKET.matcher(metrics).results().toList()) {
      var count = Long.parseLong(bucket.group(2));
      if (bucket.group(1).equals("+Inf")) {
        all = count;
      } else if (Double.parseDouble(bucket.group(1)) <= blockSeconds) {
        onTime = Math.max(onTime, count);
      }
    }
    return new Blocks(all, all - onTime);
  }
}
