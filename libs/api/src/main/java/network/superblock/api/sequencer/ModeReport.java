package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The mode of a sequencer behind op-node, and what it has seen since that mode or the process
 * began.
 *
 * @param switchingTo the mode that the operator has asked for, while the switch waits
 * @param maxBlockDelay the setting of that name
 * @param blockTime in seconds
 * @param minL1Depth the network's setting of that name, in seconds
 * @param addedTime how much longer op-node's calls took than the client needed for them
 * @param observed the trials; absent in the modes that make none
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

  /** Sums up durations, in milliseconds. */
  public record Times(String of, long count, double p50Ms, double p99Ms, double maxMs) {}

  /**
   * The results of the trials.
   *
   * @param same blocks that the mode {@code on} would have left as they are
   * @param different blocks that it would have changed, or whose trial has failed
   * @param skipped blocks without a trial, because op-node derived them or was catching up
   * @param trialTime how long the client took to build and execute a trial
   * @param differences the last differences, newest first
   */
  public record Observed(
      long same, long different, long skipped, Times trialTime, List<Difference> differences) {}

  /** Says how the block with this timestamp would have differed. */
  public record Difference(Instant timestamp, String blockHash, String detail) {}
}
