/**
 * Chooses the xTs of each bundle, and when to offer it. See docs/policy/order.md, "Bundles".
 *
 * <p>{@link OfferScheduler} keeps the best xTs in an {@link XtWindow}, and schedules the attempts
 * of each group of rollups. It calls a blocking store, and delegates other I/O as a {@link
 * PlanningTask}: request a rollup's next block, plan a {@link Batch}, or simulate one xT alone.
 * {@link AttemptOrder} picks the next {@link RollupGroup}, which selects its xTs. {@link
 * BundleSizer} sizes the batch. Each {@link Attempt} has one {@link AttemptOutcome}. {@link
 * Penalties} tracks offenders, and token buckets bound the time that each {@link Tier} wastes. An
 * overloaded group reports its {@link Backlog}, which the queue uses to shed load.
 *
 * <p>The scheduler is not thread-safe. The service confines it to the thread of {@code
 * QueueLeader}.
 */
package network.superblock.xtqueue.domain.scheduler;
