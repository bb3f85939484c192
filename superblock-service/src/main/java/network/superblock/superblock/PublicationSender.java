package network.superblock.superblock;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.superblock.Publication;
import network.superblock.protocol.superblock.SuperblockHeader;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.postgres.TopicPositions.Lease;
import network.superblock.superblock.PublishingStatus.Stuck;
import network.superblock.superblock.domain.GasRules;
import network.superblock.superblock.domain.L1View;
import network.superblock.superblock.domain.PublishingAction;
import network.superblock.superblock.domain.PublishingAction.Publish;
import network.superblock.superblock.domain.PublishingAction.Resend;
import network.superblock.superblock.domain.PublishingAction.WaitForFees;
import network.superblock.superblock.l1.GasEstimateResult;
import network.superblock.superblock.l1.L1Receipt;
import network.superblock.superblock.l1.L1SendResult;
import network.superblock.superblock.l1.L1Writer;
import network.superblock.superblock.metrics.SuperblockMetrics;
import network.superblock.superblock.metrics.SuperblockMetrics.SendOutcome;
import network.superblock.superblock.postgres.SettlementStore;
import network.superblock.superblock.postgres.SettlementStore.StoredAttempt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Sends the planned L1 transactions. Every transaction is persisted before it is sent. */
@Component
final class PublicationSender {

  private static final Logger log = LoggerFactory.getLogger(PublicationSender.class);

  /**
   * The most rollup heads in one L1 transaction. At 224 bytes per head, this stays below the 128
   * KiB transaction size that nodes relay.
   */
  private static final int MAX_HEADS = 500;

  private final SettlementStore store;
  private final L1Writer l1;
  private final GasRules gas;
  private final SuperblockMetrics metrics;

  PublicationSender(
      SettlementStore store,
      L1Writer l1,
      PublishingProperties settings,
      SuperblockMetrics metrics) {
    this.store = store;
    this.l1 = l1;
    this.gas = settings.gas();
    this.metrics = metrics;
  }

  /**
   * Sends or resends an L1 transaction with superblocks, or waits for lower fees.
   *
   * @param stored the most recently signed transaction that uses the L1 account's next nonce
   * @return the status if publishing is stuck; empty on success
   */
  Optional<PublishingStatus> carryOut(
      Lease lease, PublishingAction action, Optional<StoredAttempt> stored, L1View view) {
    return switch (action) {
      case Publish publish -> publish(lease, publish, loadBatch(publish.headers()), view);
      case Resend _ -> send(lease, stored.orElseThrow(), SendOutcome.REPEATED, view);
      case WaitForFees(var next, var market) ->
          Optional.of(
              new Stuck(
                  next,
                  "L1's base fee is %s, and the fee caps allow no higher offer for nonce %s."
                          .formatted(gwei(market.baseFee()), view.nonce())
                      + " The operator can wait, or raise max-fee-gwei and max-priority-fee-gwei"));
    };
  }

  /** Returns operator instructions for when another sender uses the publisher's L1 account. */
  String sharedKeyAdvice() {
    return "Somebody else uses the key of "
        + l1.publisher()
        + ". The operator must stop that sender; if the key has leaked, the settlement"
        + " authority must call setPublisher";
  }

  /** Reads the receipt of a transaction; empty while no block holds it. */
  Optional<L1Receipt> receipt(Hash32 transaction) {
    return l1.receipt(transaction);
  }

  /** Loads as many of the next superblocks as fit into one L1 transaction, but at least one. */
  private List<Publication> loadBatch(List<SuperblockHeader> headers) {
    var batch = new ArrayList<Publication>();
    var heads = 0;
    for (var header : headers) {
      var next = store.publication(header).blockOptional().orElseThrow();
      heads += next.heads().size();
      if (heads > MAX_HEADS && !batch.isEmpty()) {
        break;
      }
      batch.add(next);
    }
    return batch;
  }

  private Optional<PublishingStatus> publish(
      Lease lease, Publish publish, List<Publication> batch, L1View view) {
    var estimate = l1.estimate(batch, view.latest());
    if (estimate instanceof GasEstimateResult.Estimated(var needed)
        && needed <= gas.maxFor(batch.size())) {
      var gasLimit = gas.limitFor(needed, batch.size());
      var attempt =
          new StoredAttempt(
              publish.nonce(),
              publish.ordinal(),
              batch.getLast().header().hash(),
              l1.sign(batch, publish.nonce(), publish.fee(), gasLimit),
              publish.fee(),
              gasLimit,
              view.latest().number(),
              false);
      store.prepare(lease, attempt).block();
      Failpoints.reach("superblock.publication-stored");
      return send(
          lease,
          attempt,
          publish.ordinal() == 1 ? SendOutcome.FIRST : SendOutcome.REPLACEMENT,
          view);
    }
    // The batch cannot be published. Try its first superblock alone, in case a later one is at
    // fault.
    if (batch.size() > 1) {
      return publish(lease, publish, batch.subList(0, 1), view);
    }

    metrics.sending(SendOutcome.REVERTING);
    var reason =
        switch (estimate) {
          case GasEstimateResult.Estimated(var needed) ->
              "it takes %s gas, %s are allowed".formatted(needed, gas.maxFor(1));
          case GasEstimateResult.Reverts(var revert) -> "the contract refuses it: " + revert.text();
        };
    return Optional.of(new Stuck(batch.getFirst().header().number(), reason));
  }

  private Optional<PublishingStatus> send(
      Lease lease, StoredAttempt attempt, SendOutcome kind, L1View view) {
    return switch (l1.send(attempt.transaction())) {
      case L1SendResult.Accepted _ -> {
        Failpoints.reach("superblock.publication-sent");
        store.sent(lease, attempt, view.latest().number()).block();
        metrics.sending(kind);
        log.info(
            "L1: sent {} for the superblocks up to {} with nonce {}, {}",
            attempt.transaction().hash(),
            attempt.superblock(),
            attempt.nonce(),
            attempt.fee());
        yield Optional.empty();
      }
      case L1SendResult.Refused(var reason) -> {
        metrics.sending(SendOutcome.REFUSED);
        var next = view.head().number().next();
        yield Optional.of(new Stuck(next, refusal(attempt, reason)));
      }
    };
  }

  private String refusal(StoredAttempt attempt, String nodeMessage) {
    var facts =
        "L1 refuses nonce %s at %s with a tip of %s: %s"
            .formatted(
                attempt.nonce(),
                gwei(attempt.fee().max()),
                gwei(attempt.fee().priority()),
                nodeMessage);
    var words = nodeMessage.toLowerCase(Locale.ROOT);
    // An "underpriced replacement" error means that another process uses the publisher's L1
    // account, because this service always outbids its own pending transactions.
    if (words.contains("replace")) {
      return facts + ". " + sharedKeyAdvice();
    }
    return words.contains("funds") ? facts + ". The operator must fund " + l1.publisher() : facts;
  }

  private static String gwei(long wei) {
    return BigDecimal.valueOf(wei, 9).stripTrailingZeros().toPlainString() + " gwei";
  }
}
