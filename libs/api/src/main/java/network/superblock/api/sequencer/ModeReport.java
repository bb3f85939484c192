package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The mode of a sequencer behind op-node, and its statistics since that mode or the process began.
 *
 * @param mode {@code "off"} only forwards op-node's calls, {@code "observe"} also makes a trial of
 *     each block, and {@code "on"} takes part in xTs
 * @param since when the mode or the process began, whichever is later
 * @param switchingTo the mode that the operator has asked for; only while the switch waits
 * @param maxBlockDelay how long a block may wait for the publisher: a duration such as {@code 3s},
 *     or {@code unlimited}
 * @param blockTime the time between the rollup's blocks, in seconds
 * @param minL1Depth how much older than a block its L1 origin must be for the rollup to take xTs,
 *     in seconds
 * @param addedTime how much longer op-node's calls took than the execution client needed for them,
 *     by method
 * @param observed the results of the trials; only in the mode {@code "observe"}
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record ModeReport(
    Mode mode,
    Instant since,
    Optional<Mode> switchingTo,
    String maxBlockDelay,
    long blockTime,
    long minL1Depth,
    List<Times> addedTime,
    Optional<Observed> observed) {

  /**
   * A summary of measured durations.
   *
   * @param of what was measured: a method of the Engine API without its version, {@code other} for
   *     all other calls, or {@code trial}
   * @param count how many durations were measured
   * @param p50Ms the median, in milliseconds
   * @param p99Ms the 99th percentile, in milliseconds
   * @param maxMs the longest, in milliseconds
   */
  public record Times(String of, long count, double p50Ms, double p99Ms, double maxMs) {}

  /**
   * The results of the observe mode's trials, which are dry runs of block building.
   *
   * @param same how many blocks the mode {@code "on"} would have left as they are
   * @param different how many blocks it would have changed, or had a trial that failed
   * @param skipped how many blocks had no trial, because op-node derived them or was catching up
   * @param trialTime how long the client took to build and execute a trial
   * @param differences the last 20 differences at most, newest first
   */
  public record Observed(
      long same, long different, long skipped, Times trialTime, List<Difference> differences) {}

  /**
   * A block that the mode {@code "on"} would have changed, or whose trial has failed.
   *
   * @param timestamp the block's timestamp
   * @param blockHash the hash of the execution client's own block, which op-node got
   * @param detail what differs or has failed, for people
   */
  public record Difference(Instant timestamp, String blockHash, String detail) {}
}
