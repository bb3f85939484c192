package network.superblock.blockstore;

import java.util.List;
import network.superblock.blockstore.domain.Placement;
import network.superblock.protocol.message.BlockVerdict;

/**
 * The validation results that one database transaction persists.
 *
 * @param verdicts all verdicts, in sending order
 * @param blocks the newly validated blocks, each with its verdict
 */
public record ValidationResults(
    List<BlockVerdict> verdicts, List<BlockWithVerdict> blocks, List<Placement> placements) {
  public ValidationResults {
    verdicts = List.copyOf(verdicts);
    blocks = List.copyOf(blocks);
    placements = List.copyOf(placements);
  }
}
