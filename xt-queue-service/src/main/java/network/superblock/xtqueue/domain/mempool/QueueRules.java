package network.superblock.xtqueue.domain.mempool;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import network.superblock.ethereum.Address;

/**
 * The limits of the queue. See docs/policy/order.md, "Capacity in the queue".
 *
 * @param maxQueued how many xTs wait at most
 * @param maxPerSigner how many of them one signer may have waiting
 * @param maxHeadStart how far ahead of its arrival the highest tip can move an xT; a later xT gains
 *     no more than this, so nothing waits for ever
 */
public record QueueRules(int maxQueued, int maxPerSigner, Duration maxHeadStart) {

  private static final int MAX_QUEUED = 100_000;
  private static final int MAX_PER_SIGNER = 1_000;
  private static final Duration MAX_HEAD_START = Duration.ofSeconds(60);

  public static final QueueRules DEFAULT =
      new QueueRules(MAX_QUEUED, MAX_PER_SIGNER, MAX_HEAD_START);

  public QueueRules {
    if (maxQueued < 1 || maxPerSigner < 1) {
      throw new IllegalArgumentException("the queue must allow at least one of each");
    }
    if (maxHeadStart.isNegative()) {
      throw new IllegalArgumentException("the head start must not be negative");
    }
  }

  /**
   * Checks that the queue has capacity for another xT. xTs without reputation may fill only part of
   * the queue, so that spam cannot lock out signers who have paid for gas.
   *
   * @param isVerified whether the nonces and balances of all the xT's senders are known
   * @param waiting the total number of waiting xTs
   * @param waitingOfSigners the number of waiting xTs of each of the xT's signers
   */
  public Optional<Objection> objectionTo(
      boolean isCovered, boolean isVerified, int waiting, Map<Address, Integer> waitingOfSigners) {
    var tenth = Math.ceilDiv(maxQueued, 10);
    var capacity = isCovered ? maxQueued : isVerified ? Math.ceilDiv(maxQueued, 2) : tenth;
    if (waiting >= capacity) {
      return Objection.of(
          AdmissionRefusal.QUEUE_FULL,
          "The queue takes this xT only while fewer than " + capacity + " wait; try again later");
    }
    for (var signer : waitingOfSigners.entrySet()) {
      if (signer.getValue() >= maxPerSigner) {
        return Objection.of(
            AdmissionRefusal.SIGNER_LIMIT,
            "%d xTs signed by %s wait already".formatted(signer.getValue(), signer.getKey()));
      }
    }
    return Optional.empty();
  }
}
