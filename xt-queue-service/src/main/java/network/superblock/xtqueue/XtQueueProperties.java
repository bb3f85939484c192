package network.superblock.xtqueue;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import network.superblock.xtqueue.domain.mempool.QueueRules;
import network.superblock.xtqueue.domain.scheduler.OfferRules;
import org.hibernate.validator.constraints.time.DurationMin;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The limits of the queue. Every replica must have the same.
 *
 * @param maxWaiting how many xTs wait at most
 * @param maxPerSigner how many of them one signer may have waiting
 * @param maxHeadStart how far ahead of its arrival the highest tip can move an xT
 * @param retention how long an xT that has ended is kept; beyond what a settlement rollback can
 *     reach back
 * @param maxOffers how many covered xTs the leader holds ready for its plans, and how many others
 * @param maxOffersPerChain how many of these places each rollup has; no bundle is larger
 * @param planningNodes the JSON-RPC address of each rollup's verifying client, by chain id. It
 *     needs the APIs eth and debug. A rollup without one runs the rounds of plans and simulations
 *     itself
 */
@Validated
@ConfigurationProperties("superblock.queue")
public record XtQueueProperties(
    @DefaultValue("100000") int maxWaiting,
    @DefaultValue("1000") int maxPerSigner,
    @DefaultValue("60s") Duration maxHeadStart,
    @DefaultValue("7d") @DurationMin(nanos = 1) Duration retention,
    @DefaultValue(OfferRules.DEFAULT_MAX_OFFERS + "") int maxOffers,
    @DefaultValue(OfferRules.DEFAULT_MAX_PER_CHAIN + "") int maxOffersPerChain,
    @DefaultValue Map<Long, URI> planningNodes) {

  public XtQueueProperties {
    planningNodes = Map.copyOf(planningNodes);
    var _ = new OfferRules(maxOffers, maxOffersPerChain);
    var _ = new QueueRules(maxWaiting, maxPerSigner, maxHeadStart);
  }

  public QueueRules queueRules() {
    return new QueueRules(maxWaiting, maxPerSigner, maxHeadStart);
  }

  public OfferRules offerRules() {
    return new OfferRules(maxOffers, maxOffersPerChain);
  }
}
