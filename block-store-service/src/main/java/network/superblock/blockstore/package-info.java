/**
 * The block store checks each L2 block, gives a verdict on it, and stores and serves the accepted
 * ones. See docs/spec/block-store.md, "Verdicts".
 *
 * <p>It commits a verdict to Postgres, with its block and the offsets that it has read, before it
 * writes the verdict to Kafka.
 *
 * <p>{@code BlockJudgingLoop} runs the protocol's {@code BlockJudge} for each rollup, and judges
 * the rollups of a batch in parallel. Beside it run a thread for each verifying client, one that
 * answers requests for blocks and one that copies the slot topic. After an outage of Postgres a new
 * loop starts from what is stored, and sends the unacknowledged verdicts again.
 *
 * <h2>A rewind of an OP rollup</h2>
 *
 * <ol>
 *   <li>The sequencer sends a {@code RewindReport} in order with its blocks. The loop stores all
 *       earlier verdicts and looks up the {@code Placement} of each later block. {@code
 *       ChainRewinder} drops these blocks and makes their xTs owed again.
 *   <li>The publisher's {@code LedgerVerdicts} moves the rollup's head back. The lost xTs are
 *       outstanding, so the usual rules hold the rollup up.
 *   <li>{@code Delivery} says which owed xTs each later block holds, and which it breaks. A broken
 *       xT puts its pairs into {@code Suspensions}. Each superblock names these pairs, and {@code
 *       PrePublishCheck} does not compare their roots.
 *   <li>The queue shows {@code REWOUND} or {@code BROKEN}. It shows {@code FINALIZED} only after
 *       this service has named the block as finalized. The service learns that from {@code
 *       TrustedNodes}, or else from the sequencer's {@code FinalityReport}.
 * </ol>
 */
package network.superblock.blockstore;
