/**
 * Decides the admission, rank, offers and status of xTs. See docs/spec/xt.md, "The life of an xT".
 *
 * <p>Admission works as in a mempool. {@link NonceBook} assigns each nonce to one xT, and {@link
 * ReputationBook} checks whether the signers' reputation covers an xT. {@link QueueRank} sorts by
 * arrival time, and a tip moves an xT forward by a limited amount.
 *
 * <p>{@link OfferScheduler} keeps the best xTs in an {@link XtWindow}, and schedules the attempts
 * of each group of rollups. It calls a blocking store, and delegates other I/O as a {@link
 * PlanningTask}: request a rollup's next block, plan a {@link Batch}, or simulate one xT alone.
 * {@link AttemptOrder} picks the next {@link RollupGroup}, which selects its xTs. {@link
 * ExecutionTime} sizes the batch. Each {@link Attempt} has one {@link AttemptOutcome}. {@link
 * Penalties} tracks offenders, and a {@link TokenBucket} bounds the time that they waste. An
 * overloaded group reports its {@link Backlog}, which the queue uses to shed load.
 *
 * <p>{@link XtEventApplier} converts Kafka records into events, with which {@link XtLifecycle}
 * moves an xT through QUEUED, STARTED, COMMITTED, INCLUDED, SETTLED, PUBLISHED and FINALIZED. Until
 * it commits, an xT can be aborted, expire, or be cancelled or replaced. If an attempt fails
 * through no fault of the xT, the queue retries it until its deadline. A rewind of an OP rollup
 * makes an xT REWOUND or BROKEN, so it is FINALIZED only once the block store reports its block as
 * finalized.
 *
 * <p>The scheduler and the applier are not thread-safe. The service confines them to the thread of
 * {@code QueueLeader}.
 */
package network.superblock.xtqueue.domain.scheduler;
