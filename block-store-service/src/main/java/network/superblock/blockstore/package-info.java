/**
 * The block store validates each L2 block, issues a verdict, and stores and serves the accepted
 * blocks. See docs/spec/block-store.md, "Verdicts".
 *
 * <p>It commits each verdict to Postgres, with the block and the consumed offsets, before it writes
 * the verdict to Kafka.
 *
 * <p>{@code BlockValidationLoop} runs a {@code ChainValidator} for each rollup, in parallel within
 * a batch. Separate threads call each verifying client, serve block requests and back up the slot
 * topic. After a Postgres outage a new loop starts from the persisted state and resends the
 * unacknowledged verdicts.
 *
 * <h2>A rewind of an OP rollup</h2>
 *
 * <ol>
 *   <li>The sequencer sends a {@code RewindReport} in order with its blocks. The loop persists all
 *       earlier verdicts and loads the undo data of each abandoned block. {@code ChainRewinder}
 *       drops these blocks and marks their xTs as awaiting inclusion again.
 *   <li>The publisher's {@code LedgerVerdicts} moves the rollup's head back. It treats the rollup
 *       like any other that has yet to include committed xTs.
 *   <li>{@code Delivery} determines which of these xTs each later block includes, and which it
 *       skips forever. A skipped xT suspends xTs between its rollups ({@code Suspensions}).
 *       Superblocks list the suspended pairs, so that {@code PrePublishCheck} tolerates their
 *       differing roots.
 *   <li>The queue shows the xT as {@code REWOUND}, or {@code BROKEN} if it was skipped. It shows
 *       {@code FINALIZED} only after the block store has reported the block as finalized, based on
 *       {@code TrustedNodes} or else on the sequencer's {@code FinalityReport}.
 * </ol>
 */
package network.superblock.blockstore;
