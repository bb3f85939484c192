package network.superblock.blockstore;

import java.util.List;
import network.superblock.blockstore.domain.Placement;
import network.superblock.protocol.message.BlockVerdict;

/**
 * The results of the judges that one transaction stores.
 *
 * @param verdicts all of them, in the order in which they are sent
 * @param blocks those of the verdicts that judge a block, with that block
 */
public record Judgements(
    List<BlockVerdict> verdicts, List<BlockWithVerdict> blocks, List<Placement> placements) {
  public Judgements {
    verdicts = List.copyOf(verdicts);
    blocks = List.copyOf(blocks);
    placements = List.copyOf(placements);
  }
}
