package network.superblock.protocol.queue;

import java.time.Duration;

/**
 * The limits of the queue.
 *
 * @param maxQueued how many xTs wait at most
 * @param maxPerSigner how many of them one signer may have waiting
 * @param maxHeadStart how far ahead of its arrival the highest tip can move an xT; a later xT gains
 *     no more than this, so nothing waits for ever
 * @param abortPenalty how far back each recent abort of its signers moves an xT
 * @param maxPenalty how far back aborts can move it in all
 */
public record QueueRules(
    int maxQueued,
    int maxPerSigner,
    Duration maxHeadStart,
    Duration abortPenalty,
    Duration maxPenalty) {

  private static final int MAX_QUEUED = 100_000;
  private static final int MAX_PER_SIGNER = 1_000;
  private static final Duration MAX_HEAD_START = Duration.ofSeconds(60);
  private static final Duration ABORT_PENALTY = Duration.ofSeconds(2);
  private static final Duration MAX_PENALTY = Duration.ofSeconds(60);

  public static final QueueRules DEFAULT =
      new QueueRules(MAX_QUEUED, MAX_PER_SIGNER, MAX_HEAD_START, ABORT_PENALTY, MAX_PENALTY);

  public QueueRules {
    if (maxQueued < 1 || maxPerSigner < 1) {
      throw new IllegalArgumentException("the queue must allow at least one of each");
    }
    if (maxHeadStart.isNegative() || abortPenalty.isNegative() || maxPenalty.isNegative()) {
      throw new IllegalArgumentException("head start and penalties must not be negative");
    }
  }
}
