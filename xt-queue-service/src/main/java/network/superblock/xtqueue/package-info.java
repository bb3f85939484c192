/**
 * The queue admits and ranks xTs, offers them to the publisher and tracks their status. See
 * docs/spec/xt.md, "The life of an xT".
 *
 * <p>The queue persists each xT before responding to the user, and marks it before it may be
 * offered. A new leader plans the marked xTs again. One transaction stores a record's effects and
 * the next offset.
 *
 * <h2>Admission</h2>
 *
 * <p>Every replica admits xTs, as a mempool does. {@code XtController} passes a submission to
 * {@code AdmissionBatcher}. {@code XtValidator} checks its sizes and signatures, and {@code
 * AccountReader} fetches nonces and balances from the sequencers. {@code QueueStore} then admits a
 * batch in one transaction: {@code NonceBook} assigns each nonce to one xT, {@code ReputationBook}
 * checks whether the signers' reputation covers it, and {@code QueueRank} ranks it by arrival time
 * and tip.
 *
 * <p>While a group of rollups is overloaded, every replica rejects new xTs and quotes for it.
 * {@code SharedOverload} replicates the leader's backlogs.
 *
 * <h2>Plans and offers</h2>
 *
 * <p>One replica holds an advisory lock in Postgres, and runs {@code QueueLeader}. Its {@code
 * OfferScheduler} keeps the best xTs in an {@code XtWindow}, and schedules the attempts of each
 * group of rollups. {@code AttemptOrder} picks the next {@code RollupGroup}, {@code BundleSizer}
 * sizes the batch, and a {@code TokenBucket} throttles xTs that waste the rollups' time.
 *
 * <p>{@code OfferWriter} connects the scheduler to Postgres and Kafka. {@code PlanningTaskRunner}
 * runs its tasks: request a rollup's next block, plan a batch with a {@code BundlePlanner}, or
 * simulate one xT alone with a {@code Planner}. The leader queries Postgres only for the kinds of
 * {@code StoredWork} that may be pending.
 *
 * <h2>Status and results</h2>
 *
 * <p>The leader reads the topics, and {@code XtEventApplier} moves each xT through its {@code
 * XtLifecycle}. If an attempt fails through no fault of the xT, the queue retries it until its
 * deadline. The block store's verdicts carry each leg's gas and logs. The queue copies them into
 * the event {@code COMMITTED}, or into {@code CORRECTED} if they change later. {@code
 * VerdictBarrier} ensures that verdicts are read before their decision.
 *
 * <p>The schema {@code xt_queue_service} holds the xTs with their ranks, history, calls and
 * results, and the signers' nonces and reputation. {@code XtRebuilder} recovers xTs lost in a
 * Postgres restore.
 *
 * <h2>Simulating and preparing</h2>
 *
 * <p>{@code XtSimulator} predicts whether an xT would commit. A {@code Planner} chooses which leg
 * to run next and with which messages. {@code PlanningNodes} runs that round on the rollup's
 * verifying client, or on its sequencer if it has none. {@code XtPreparer} does the same with
 * unsigned calls, and returns transactions that are ready to sign. {@code PreparedPlans} caches the
 * messages found.
 *
 * <h2>Threads</h2>
 *
 * <p>Netty's event loops serve HTTP and R2DBC, and never block. {@code AdmissionBatcher} and {@code
 * QueueLeader} each have a single-threaded inbox, and Kafka consumers feed the leader's. Planning
 * tasks and users' simulations run on virtual threads. After a Postgres outage, a new leader starts
 * from the persisted state.
 */
package network.superblock.xtqueue;
