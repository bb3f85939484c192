package network.superblock.service.simulation;

import java.time.Instant;
import java.util.List;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.protocol.scp.SimulationResult;

/**
 * A sequencer's answer to a {@link SimulateLegRequest}. A sequencer that cannot simulate answers
 * with a JSON-RPC error instead, so the result is always a statement about the leg.
 *
 * @param transactions one entry for each transaction or call if the leg has succeeded, else none
 * @param block the block in which the leg ran
 * @param l1Fees the prices that its rollup charges beside gas; the tips must cover them too
 */
public record SimulatedLeg(
    SimulationResult result, List<Usage> transactions, NextBlock block, L1Fees l1Fees) {

  /**
   * Names a block that is not built yet.
   *
   * @param timestamp in seconds since 1970
   */
  public record NextBlock(Hash32 parent, long timestamp) {}

  /**
   * Says what one transaction needed.
   *
   * @param gasUsed as in a receipt, after refunds. A gas limit must be higher: refunds reach a
   *     fifth (EIP-3529), and each nested call keeps back 1/64 (EIP-150)
   * @param usedMailbox whether it read or wrote a message. Only then does it fail when sent alone
   */
  public record Usage(long gasUsed, boolean usedMailbox) {}

  public SimulatedLeg {
    transactions = List.copyOf(transactions);
  }

  /** Makes an answer that names no block yet. {@link #in} adds the block. */
  public SimulatedLeg(SimulationResult result, List<Usage> transactions) {
    this(result, transactions, new NextBlock(Hash32.ZERO, 0), L1Fees.NONE);
  }

  public SimulatedLeg in(Hash32 parent, Instant timestamp) {
    return new SimulatedLeg(
        result, transactions, new NextBlock(parent, timestamp.getEpochSecond()), l1Fees);
  }

  public SimulatedLeg with(L1Fees prices) {
    return new SimulatedLeg(result, transactions, block, prices);
  }
}
