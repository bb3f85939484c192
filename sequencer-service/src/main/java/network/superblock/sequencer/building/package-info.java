/**
 * Builds blocks on the execution client and reports the results of their xTs.
 *
 * <p>{@code ClientThreads} runs the sequencer's commands. {@code TrialRunner} tests a bundle before
 * a vote, {@code BlockBuilder} builds blocks, and {@code CoordinatorAccount} signs the mailbox
 * calls around the legs. On an OP rollup, {@code OpCommands} passes {@code ExecutedTop} the
 * receipts that show whether a re-executed xT has its original result.
 *
 * <p>On the Kafka writer thread, {@code RecentHeadsFile} first persists each block's head, and
 * {@code HeadSigner} then signs it. {@code MailboxRootsReader} supplies the mailbox roots for that
 * signature, querying the client if the block may have changed them.
 */
@NullMarked
package network.superblock.sequencer.building;

import org.jspecify.annotations.NullMarked;
