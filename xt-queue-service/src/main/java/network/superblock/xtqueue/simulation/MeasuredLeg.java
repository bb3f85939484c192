package network.superblock.xtqueue.simulation;

import java.util.List;
import network.superblock.api.xt.UnsignedXt.UnsignedLeg;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.planning.AnnouncedBlock;
import network.superblock.protocol.planning.Round;
import network.superblock.protocol.planning.SimulatedLeg;

/**
 * A leg whose gas is known from a simulation or from a quote.
 *
 * @param round the leg's partners and incoming messages
 * @param block the block whose prices apply
 * @param limits each call's gas limit, without the binding
 * @param leastGas the least gas with which the leg's tips must still be enough
 */
record MeasuredLeg(
    UnsignedLeg leg,
    Round round,
    AnnouncedBlock block,
    List<Long> limits,
    List<SimulatedLeg.CallResult> results,
    long leastGas)
    implements LegPreparation.Outcome {

  ChainId chain() {
    return leg.chainId();
  }
}
