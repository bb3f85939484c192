/**
 * Tracks the status of each xT. See docs/spec/xt.md, "The life of an xT".
 *
 * <p>{@link XtEventApplier} converts Kafka records into events, with which {@link XtLifecycle}
 * moves an xT through QUEUED, STARTED, COMMITTED, INCLUDED, SETTLED, PUBLISHED and FINALIZED. Until
 * it commits, an xT can be aborted, expire, or be cancelled or replaced. If an attempt fails
 * through no fault of the xT, the queue retries it until its deadline. A rewind of an OP rollup
 * makes an xT REWOUND or BROKEN, so it is FINALIZED only once the block store reports its block as
 * finalized.
 */
package network.superblock.xtqueue.domain.status;
