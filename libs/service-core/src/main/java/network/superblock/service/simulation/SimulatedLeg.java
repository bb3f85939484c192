package network.superblock.service.simulation;

import java.util.List;
import network.superblock.protocol.scp.SimulationResult;

/**
 * A sequencer's answer to a {@link SimulateLegRequest}. A sequencer that cannot simulate answers
 * with a JSON-RPC error instead, so the result is always a statement about the leg.
 *
 * @param transactions one entry for each transaction or call if the leg has succeeded, else none
 */
public record SimulatedLeg(SimulationResult result, List<Usage> transactions) {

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
}
