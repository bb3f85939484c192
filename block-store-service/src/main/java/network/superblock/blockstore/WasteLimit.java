package network.superblock.blockstore;

import java.time.InstantSource;
import java.util.Optional;
import network.superblock.blockstore.domain.ChainEffect;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.RollupAllowances;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.CandidateBlock;
import network.superblock.protocol.message.FinalityReport;
import network.superblock.protocol.message.L2Block;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.protocol.message.RewindReport;

/**
 * Ignores a sequencer's records while it sends too many rejected or discarded blocks, or too many
 * reorg and finality reports. Not thread-safe. See docs/policy/budgets.md, "Limits for each
 * rollup".
 */
final class WasteLimit {

  private final RollupAllowances allowances = RollupAllowances.forWaste();
  private final ChainStates chains;
  private final BlockMetrics metrics;
  private final InstantSource clock;
  private boolean isOn;

  WasteLimit(ChainStates chains, BlockMetrics metrics, InstantSource clock) {
    this.chains = chains;
    this.metrics = metrics;
    this.clock = clock;
  }

  /**
   * Turns on the per-rollup rate limits, once the block store has read its startup backlog from
   * Kafka. The backlog is exempt, because even honest sequencers resend blocks during an outage.
   */
  void backlogRead() {
    isOn = true;
  }

  /**
   * Returns true if a sequencer's Kafka record is within its rollup's rate limit. Every admitted
   * rewind or finality report counts against that limit.
   */
  boolean admits(ProtocolMessage message) {
    return !isOn
        || switch (message) {
          case L2Block block -> admits(block.chain());
          case CandidateBlock candidate -> admits(candidate.block().chain());
          case FinalityReport report -> admitsReport(report.chain(), Optional.empty());
          // A rewind report makes the verifying client execute its current block again, so charge
          // that block's size to the rollup's rate limit.
          case RewindReport report ->
              admitsReport(
                  report.chain(),
                  chains.of(report.chain()) instanceof ChainState.Executing executing
                      ? Optional.of(executing.sent().block())
                      : Optional.empty());
          default -> true;
        };
  }

  void note(ChainId chain, ChainEffect effect) {
    if (isOn) {
      allowances.chargeIfWasted(chain, effect, clock.instant());
    }
  }

  private boolean admitsReport(ChainId chain, Optional<L2Block> checkedAgain) {
    if (!admits(chain)) {
      return false;
    }
    allowances.charge(chain, checkedAgain, clock.instant());
    return true;
  }

  private boolean admits(ChainId chain) {
    if (allowances.isUsedUp(chain, clock.instant())) {
      metrics.ignored(chain, BlockMetrics.Limit.WASTE);
      return false;
    }
    return true;
  }
}
