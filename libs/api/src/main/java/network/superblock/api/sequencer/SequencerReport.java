package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.block.WaitingTransaction;

/**
 * The sequencer's status.
 *
 * @param state {@code WAITING} while it accepts no xTs, {@code BUILDING_LOCKED} during a two-phase
 *     commit, {@code SUBMISSION} while a sealed slot's xTs still await an accepted block, and
 *     otherwise {@code BUILDING_FREE}
 * @param head the execution client's head; absent before the client has responded
 * @param headAt the head's timestamp; present with {@code head}
 * @param blockTime the time between the rollup's blocks, in seconds
 * @param outOfSync why no xT can run now; absent when one can
 * @param outstandingXts committed xTs that no accepted block of the rollup holds yet
 * @param blocksWithheld how many blocks of its chain it has not sent to the block store yet
 * @param blocksWithoutVerdict how many blocks are sent and wait for the block store's verdict
 * @param rejection the block that the block store rejects, and why; absent if there is none. The
 *     rollup keeps its chain and gets no xTs until the cause is fixed
 * @param waitingTransactions the first of the ordinary transactions that must wait in the mempool
 *     because the decision on a bundle is overdue
 * @param alarms the latest alarms, newest first
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SequencerReport(
    ChainId chainId,
    String state,
    Optional<BlockRef> head,
    Optional<Instant> headAt,
    long blockTime,
    Optional<String> outOfSync,
    List<XtId> outstandingXts,
    long blocksWithheld,
    int blocksWithoutVerdict,
    Optional<String> rejection,
    List<WaitingTransaction> waitingTransactions,
    List<AlarmReport> alarms) {

  /**
   * A fault that needs an operator's attention.
   *
   * @param at when the sequencer raised the alarm
   * @param kind the alarm's name, such as {@code BlockLate}
   * @param detail what happened, for people
   */
  public record AlarmReport(Instant at, String kind, String detail) {}
}
