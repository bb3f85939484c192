package network.superblock.xtqueue;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import network.superblock.service.settings.RetentionPeriod;
import network.superblock.xtqueue.domain.mempool.QueueRules;
import network.superblock.xtqueue.domain.scheduler.OfferRules;
import org.hibernate.validator.constraints.time.DurationMin;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.validation.annotation.Validated;

/**
 * The limits of the queue, which must be the same on every replica.
 *
 * @param maxWaiting the maximum number of waiting xTs
 * @param maxPerSigner the maximum number of waiting xTs per signer
 * @param maxHeadStart the most by which a high tip can advance an xT's arrival time for ranking
 * @param retention how long an ended xT is kept; must exceed the depth of any settlement rollback.
 *     Broken xTs are kept forever
 * @param maxOffers the maximum number of xTs that the leader loads for planning; it applies
 *     separately to xTs with and without reputation, and with and without an API key
 * @param maxOffersPerChain that maximum for a single rollup
 * @param planningNodes the JSON-RPC URL of each rollup's verifying client, by chain id. It needs
 *     the eth and debug APIs. Without one, the rollup's sequencer runs the simulations
 * @param traceNodes the JSON-RPC URL of a node with the eth and debug APIs for each rollup, by
 *     chain id. It turns call traces on, which are expensive and reveal the legs of aborted xTs to
 *     anyone
 * @param traceArtifacts Foundry's {@code out} or Hardhat's {@code artifacts} folder, whose
 *     contracts the call traces decode
 */
@Validated
@ConfigurationProperties("superblock.queue")
public record XtQueueProperties(
    @DefaultValue("100000") int maxWaiting,
    @DefaultValue("1000") int maxPerSigner,
    @DefaultValue("60s") Duration maxHeadStart,
    @DefaultValue("7d") @DurationMin(nanos = 1) @RetentionPeriod Duration retention,
    @DefaultValue(OfferRules.DEFAULT_MAX_OFFERS + "") int maxOffers,
    @DefaultValue(OfferRules.DEFAULT_MAX_PER_CHAIN + "") int maxOffersPerChain,
    @DefaultValue Map<Long, URI> planningNodes,
    @DefaultValue Map<Long, URI> traceNodes,
    @Nullable Path traceArtifacts) {

  public XtQueueProperties {
    planningNodes = Map.copyOf(planningNodes);
    traceNodes = Map.copyOf(traceNodes);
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
