package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An OP Stack sequencer's operating mode, with statistics since its last switch or restart.
 *
 * @param mode {@code "off"} only forwards op-node's calls, {@code "observe"} also builds each block
 *     as a dry run, and {@code "on"} takes part in xTs
 * @param since when the mode or the process began, whichever is later
 * @param switchingTo the mode that the operator has asked for; only while the switch waits
 * @param blockTime the time between the rollup's blocks, in seconds
 * @param minL1Depth how much older than a block its L1 origin must be for the rollup to take xTs,
 *     in seconds
 * @param addedTime how much longer op-node's calls took than the execution client needed for them,
 *     by method
 * @param observed the results of the dry runs; only in the mode {@code "observe"}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record ModeReport(
    Mode mode,
    Instant since,
    Optional<Mode> switchingTo,
    long blockTime,
    long minL1Depth,
    List<Times> addedTime,
    Optional<Observed> observed) {

  /**
   * A summary of measured durations.
   *
   * @param of what was measured: a method of the Engine API without its version, {@code other} for
   *     all other calls, or {@code trial} for a dry run of block building
   * @param count how many durations were measured
   * @param p50Ms the median, in milliseconds
   * @param p99Ms the 99th percentile, in milliseconds
   * @param maxMs the longest, in milliseconds
   */
  public record Times(String of, long count, double p50Ms, double p99Ms, double maxMs) {}

  /**
   * The results of a sequencer's observe mode, in which it builds each block as a dry run (a trial)
   * and compares it with the execution client's own.
   *
   * @param same how many trials produced the same block as the execution client
   * @param different how many trials produced a different block, or failed
   * @param skipped how many blocks had no trial, because op-node derived them or was catching up
   * @param trialTime how long the client took to build and execute a trial
   * @param differences the last 20 differences at most, newest first
   */
  public record Observed(
      long same, long different, long skipped, Times trialTime, List<Difference> differences) {}

  /**
   * A block for which the sequencer's dry run failed, or differed from the execution client's own
   * block.
   *
   * @param timestamp the block's timestamp
   * @param blockHash the hash of the execution client's own block, which op-node got
   * @param detail what differs or has failed, for people
   */
  public record Difference(Instant timestamp, String blockHash, String detail) {}
}
