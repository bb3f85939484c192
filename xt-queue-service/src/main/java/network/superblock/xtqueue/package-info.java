/**
 * The queue admits and ranks xTs, offers them to the publisher and tracks their status. See
 * docs/spec/xt.md, "The life of an xT".
 *
 * <p>The queue stores each xT before answering the user, and marks it before it may be offered. A
 * new leader plans the marked xTs again. One transaction stores a record's effects and the next
 * offset.
 *
 * <h2>Admission</h2>
 *
 * <p>Every replica admits xTs, as a mempool does. {@code XtController} hands a submission to {@code
 * AdmissionBatcher}. {@code XtValidator} checks its sizes and signatures, and {@code AccountReader}
 * asks the sequencers for nonces and balances. {@code QueueStore} then admits a batch in one
 * transaction: {@code NonceBook} gives each nonce to one xT, {@code CreditBook} says whether the
 * gas that its signers have paid covers it, and {@code QueueRank} ranks it by its arrival and its
 * tip.
 *
 * <p>While a group of rollups is overloaded, every replica refuses new xTs and quotes for it.
 * {@code SharedOverload} brings them the leader's backlogs.
 *
 * <h2>Plans and offers</h2>
 *
 * <p>One replica holds an advisory lock in Postgres, and runs {@code QueueLeader}. Its {@code
 * OfferScheduler} keeps the best xTs in an {@code XtWindow}, and gives each group of rollups its
 * turn. {@code TurnOrder} says which {@code RollupGroup} goes next, {@code Pace} sizes the batch,
 * and {@code BackOff} pauses whoever wastes the rollups' time.
 *
 * <p>The scheduler belongs to {@code protocol}, and does no I/O. {@code OfferWriter} connects it to
 * Postgres and Kafka. {@code PlanningTaskRunner} runs its tasks: ask for a rollup's next block,
 * plan a batch with a {@code BundlePlanner}, or screen one xT with a {@code Planner}. The leader
 * asks Postgres only for the kinds of {@code StoredWork} that may be there.
 *
 * <h2>Status and results</h2>
 *
 * <p>The leader reads the topics, and {@code XtEventApplier} moves each xT through its {@code
 * XtLifecycle}. If an attempt fails through no fault of the xT, the queue retries it until its
 * deadline. The block store's verdicts bring each leg's gas and logs. The queue copies them into
 * the event {@code COMMITTED}, or into {@code CORRECTED} if they change later. {@code
 * CandidateWait} makes it read the verdicts before their decision.
 *
 * <p>The schema {@code xt_queue_service} holds the xTs with their ranks, history, calls and
 * results, and the signers' nonces and credits. {@code XtRebuilder} brings back the xTs that a
 * restore of Postgres has lost.
 *
 * <h2>Simulating and preparing</h2>
 *
 * <p>{@code XtSimulator} predicts whether an xT would commit. A {@code Planner} says which leg to
 * run next and with which messages. {@code PlanningNodes} runs that round on the rollup's verifying
 * client, or on its sequencer if it has none. {@code XtPreparer} does the same with unsigned calls,
 * and answers with transactions that are ready to sign. {@code PreparedPlans} keeps the messages
 * that it has found, and {@code PlansFirst} makes users' simulations wait for a block's first
 * bundle.
 *
 * <h2>Threads</h2>
 *
 * <p>Netty's event loops serve HTTP and R2DBC, and never block. {@code AdmissionBatcher} and {@code
 * QueueLeader} each have an inbox with one thread, and Kafka's readers fill the leader's. Planning
 * tasks and users' simulations run on virtual threads. After an outage of Postgres, a new leader
 * starts from what is stored.
 */
package network.superblock.xtqueue;
