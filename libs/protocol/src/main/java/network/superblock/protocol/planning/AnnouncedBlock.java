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
 * A rollup's next block, as its sequencer expects it. All rounds of one simulation run in it, so a
 * busy contract holds still.
 *
 * @param timestamp in seconds since 1970
 * @param gasLimit its parent's, from which it hardly differs
 * @param randomness what contracts read as {@code prevrandao}
 * @param l1Fees the prices that the rollup charges beside gas; the tips must cover them too
 * @param coordinator the account that calls {@code begin}
 * @param policy the operator's rules for new legs
 * @param dueIn how long after this announcement the block is due; zero if it is late
 * @param votesFor how long after this announcement the sequencer still votes for this block; may be
 *     zero. Both are durations, so the clocks of the queue and the sequencer need not agree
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

  /** This JSON-RPC method of a sequencer returns the block. It has no parameter. */
  public static final String METHOD = "superblock_getNextBlock";

  public BlockNumber number() {
    return parent.number().next();
  }

  /** Refuses a signed leg that the policy keeps out of this block. */
  public Optional<VoteRefusal> objectionTo(
      int partners, List<MailboxMessage> inbox, List<Bytes> leg) {
    return policy.objectionTo(partners, inbox, leg, baseFee, gasLimit);
  }

  /**
   * Says whether the policy and the prices let a signed leg in, as far as that shows without
   * running it.
   */
  public boolean admits(int partners, List<MailboxMessage> inbox, List<Bytes> leg) {
    var owed = CoordinatorCost.of(partners, inbox, baseFee, l1Fees);
    return objectionTo(partners, inbox, leg).isEmpty() && !policy.isUnderpriced(leg, baseFee, owed);
  }
}
