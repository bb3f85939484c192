package network.superblock.protocol.planning;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;
import network.superblock.protocol.mailbox.CoordinatorCost;
import network.superblock.protocol.mailbox.MailboxMessage;
import network.superblock.protocol.message.vote.VoteRefusal;

/**
 * A rollup's next block, as its sequencer expects it. All rounds of a simulation run in this block,
 * so they see the same contract state.
 *
 * @param timestamp in Unix seconds
 * @param gasLimit the parent's gas limit, a close approximation
 * @param randomness what contracts read as {@code prevrandao}
 * @param l1Fees the fees that the rollup charges in addition to gas; tips must cover them too
 * @param coordinator the account that calls {@code begin}
 * @param policy the operator's rules for new legs
 * @param dueIn time from this announcement until the block is due; zero if it is late
 * @param votesFor time from this announcement until the sequencer stops voting for this block; may
 *     be zero. Both are durations, so the queue's and the sequencer's clocks need not agree
 */
public record AnnouncedBlock(
    BlockRef parent,
    long timestamp,
    long gasLimit,
    Address feeRecipient,
    Hash32 randomness,
    Wei baseFee,
    L1Fees l1Fees,
    Address coordinator,
    LegPolicy policy,
    Duration dueIn,
    Duration votesFor) {

  /** The sequencer's parameterless JSON-RPC method that describes the block it builds next. */
  public static final String METHOD = "superblock_getNextBlock";

  public BlockNumber number() {
    return parent.number().next();
  }

  /** Returns the same block with other values for {@code dueIn} and {@code votesFor}. */
  public AnnouncedBlock withTimes(Duration newDueIn, Duration newVotesFor) {
    return new AnnouncedBlock(
        parent,
        timestamp,
        gasLimit,
        feeRecipient,
        randomness,
        baseFee,
        l1Fees,
        coordinator,
        policy,
        newDueIn,
        newVotesFor);
  }

  public AnnouncedBlock with(LegPolicy other) {
    return new AnnouncedBlock(
        parent,
        timestamp,
        gasLimit,
        feeRecipient,
        randomness,
        baseFee,
        l1Fees,
        coordinator,
        other,
        dueIn,
        votesFor);
  }

  /** Returns why the operator's policy excludes a signed leg from this block, if it does. */
  public Optional<VoteRefusal> objectionTo(
      int partners, List<MailboxMessage> inbox, List<Bytes> leg) {
    return policy.objectionTo(partners, inbox, leg, baseFee, gasLimit);
  }

  /** Returns whether a signed leg meets the operator's rules and fees, without executing it. */
  public boolean admits(int partners, List<MailboxMessage> inbox, List<Bytes> leg) {
    var owed = CoordinatorCost.of(partners, inbox, baseFee, l1Fees);
    return objectionTo(partners, inbox, leg).isEmpty() && !policy.isUnderpriced(leg, baseFee, owed);
  }
}
