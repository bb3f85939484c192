package network.superblock.superblock.domain;

import java.util.List;
import java.util.Optional;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.superblock.domain.PublishAttempt.Delivery;
import network.superblock.superblock.domain.PublishingAction.Publish;
import network.superblock.superblock.domain.PublishingAction.Resend;
import network.superblock.superblock.domain.PublishingAction.WaitForFees;

/**
 * Plans the L1 transactions that publish superblocks in batches, one transaction at a time. The
 * next superblock and nonce are read from L1, so dropped, reverted or reorged transactions need no
 * tracking.
 */
public final class PublishingPlanner {

  private final PublishingRules rules;

  public PublishingPlanner(PublishingRules rules) {
    this.rules = rules;
  }

  /**
   * Decides what to send to L1. Sends nothing while a settlement rollback is pending.
   *
   * @param before the most recently signed transaction that uses the L1 account's next nonce
   */
  public Optional<PublishingAction> next(
      StoredSettlement settlement, L1View view, Optional<PublishAttempt> before) {
    if (settlement.isHeld() || view.rollBacks() != settlement.rollBacks()) {
      return Optional.empty();
    }
    var missing = settlement.candidates().tailMap(view.head().number().next()).values();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    var batch =
        missing.stream().limit(rules.maxBatch()).map(UnfinalizedSuperblock::header).toList();
    if (before.isEmpty()) {
      return Optional.of(offer(batch, 1, rules.fees().first(view.market()), view));
    }

    var attempt = before.get();
    var raised = rules.fees().replacing(attempt.fee(), view.market());
    var replacement = offer(batch, attempt.ordinal() + 1, raised, view);
    if (missing.stream().map(UnfinalizedSuperblock::hash).noneMatch(attempt.superblock()::equals)) {
      return Optional.of(replacement);
    }
    var pooled = attempt.delivery() == Delivery.POOLED;
    if (isOverdue(attempt, view) || (!pooled && isBelowBaseFee(attempt, view))) {

      // If the L1 node lacks the transaction and its fee is at the cap, resend it unchanged.
      if (pooled || replacement instanceof Publish) {
        return Optional.of(replacement);
      }
    }
    return pooled ? Optional.empty() : Optional.of(new Resend(attempt));
  }

  /**
   * Returns true if an L1 transaction has been pending long enough for a fee bump. A transaction
   * that no node ever accepted is bumped only if its tip is below the market rate.
   */
  private boolean isOverdue(PublishAttempt attempt, L1View view) {
    var mayBeTooCheap =
        attempt.delivery() != Delivery.PREPARED
            || attempt.fee().priority() < view.market().priorityFee();
    return mayBeTooCheap && view.latest().number() - attempt.preparedAt() >= rules.replaceAfter();
  }

  /**
   * Whether the base fee has risen above the transaction's fee cap, so that a node may refuse it.
   */
  private static boolean isBelowBaseFee(PublishAttempt attempt, L1View view) {
    return attempt.fee().max() < view.market().baseFee();
  }

  private static PublishingAction offer(
      List<SuperblockHeader> batch, int ordinal, Optional<GasFee> fee, L1View view) {
    return fee.isPresent()
        ? new Publish(batch, view.nonce(), ordinal, fee.get())
        : new WaitForFees(batch.getFirst().number(), view.market());
  }
}
