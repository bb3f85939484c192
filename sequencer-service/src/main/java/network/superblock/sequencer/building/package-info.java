/**
 * Builds blocks on the execution client and reports the results of their xTs.
 *
 * <p>{@code ClientThreads} runs the sequencer's commands. {@code TrialRunner} tries a bundle for a
 * vote, {@code BlockBuilder} builds blocks, and {@code CoordinatorAccount} signs the mailbox's
 * calls around the legs. On an OP rollup, {@code OpCommands} gives the protocol's {@code
 * ExecutedTop} the receipts that show whether an xT has run as it did at first.
 *
 * <p>On the thread that writes to Kafka, {@code RecentHeadsFile} first writes each block's head to
 * the disk. {@code HeadSigner} then signs it. For that, {@code MailboxRootsReader} asks the client
 * for the mailbox's roots if the block may have changed them.
 */
@NullMarked
package network.superblock.sequencer.building;

import org.jspecify.annotations.NullMarked;
