package network.superblock.api.sequencer;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.XtId;
import network.superblock.protocol.sequencer.api.SequencerStatus;

/**
 * Where the sequencer stands.
 *
 * @param state WAITING, BUILDING_FREE, BUILDING_LOCKED or SUBMISSION
 * @param head the execution client's head; absent before the client has answered
 * @param headAt the head's timestamp
 * @param blockTime in seconds
 * @param outOfStep why no xT can run now; absent when one can
 * @param outstandingXts committed xTs that no accepted block of the rollup holds yet
 * @param blocksKeptBack blocks that are adopted and not sent, for whatever reason
 * @param blocksWithoutVerdict blocks that are sent and wait for the block store's verdict
 * @param rejection the block that the block store rejects, and why; absent if there is none. The
 *     rollup keeps its chain and gets no xTs until somebody mends the cause
 * @param waitingTransactions local transactions that stay in the mempool while a vote is in doubt,
 *     each with the contract or sender that it shares with the xT
 * @param alarms the last things that an operator must look at, newest first
 */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
public record SequencerReport(
    ChainId chainId,
    String state,
    Optional<BlockRef> head,
    Optional<Instant> headAt,
    long blockTime,
    Optional<String> outOfStep,
    List<XtId> outstandingXts,
    long blocksKeptBack,
    int blocksWithoutVerdict,
    Optional<String> rejection,
    List<SequencerStatus.WaitingTransaction> waitingTransactions,
    List<AlarmReport> alarms) {

  public record AlarmReport(Instant at, String kind, String detail) {}
}
