/**
 * Decides the admission, rank, offers and status of xTs. See docs/spec/xt.md, "The life of an xT".
 *
 * <p>The queue admits as a mempool does. {@link NonceBook} gives each nonce to one xT, and {@link
 * CreditBook} says whether the gas that its signers have paid covers an xT. {@link QueueRank} sorts
 * by arrival time, and a tip moves an xT forward by a limited amount.
 *
 * <p>{@link OfferScheduler} keeps the best xTs in an {@link XtWindow}, and gives each group of
 * rollups its turn. It does no I/O, but hands out a {@link PlanningTask}: ask for a rollup's next
 * block, plan a {@link Batch}, or screen one xT. {@link TurnOrder} says which {@link RollupGroup}
 * goes next, and the group chooses its xTs. {@link Pace} sizes the batch. Each {@link Turn} has one
 * {@link Ending}. {@link Strikes} remembers the culprits, and a {@link TokenBucket} bounds the time
 * that they waste. An overloaded group reports its {@link Backlog}, by which the queue refuses new
 * work.
 *
 * <p>{@link XtEventApplier} turns the topics' records into events. With them {@link XtLifecycle}
 * moves an xT through QUEUED, STARTED, COMMITTED, INCLUDED, SETTLED, PUBLISHED and FINALIZED. Until
 * it commits, it can end as ABORTED, EXPIRED, WITHDRAWN or REPLACED. If an attempt fails through no
 * fault of the xT, the queue retries it until its deadline. After a rewind of an OP rollup an xT
 * shows REWOUND or BROKEN, so it shows FINALIZED only once the block store has named its block as
 * finalized.
 *
 * <p>The scheduler and the applier change their own fields, so only one thread may use each: in the
 * service, that of {@code QueueLeader}.
 */
package network.superblock.xtqueue.domain.scheduler;
