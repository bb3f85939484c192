package network.superblock.blockstore;

import java.util.ArrayList;
import java.util.List;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.L2Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Gives sequencers the stored blocks that they ask for. */
@Component
final class BlockRequestResponder {

  private static final Logger log = LoggerFactory.getLogger(BlockRequestResponder.class);

  private final BlockArchive archive;
  private final VerdictSender sender;
  private final BlockMetrics metrics;

  BlockRequestResponder(BlockArchive archive, VerdictSender sender, BlockMetrics metrics) {
    this.archive = archive;
    this.sender = sender;
    this.metrics = metrics;
  }

  /** Sends the blocks to the verdict topic. A request for an unknown block gets no answer. */
  void answer(List<BlockRequest> requests) throws InterruptedException {
    var blocks = new ArrayList<L2Block>();
    for (var request : requests) {
      var found = archive.find(request.chain(), request.block().hash());
      metrics.requested(found.isPresent());
      if (found.isEmpty()) {
        log.warn("no stored block matches the request {}", request);
      }
      found.ifPresent(blocks::add);
    }
    sender.send(blocks);
  }
}
