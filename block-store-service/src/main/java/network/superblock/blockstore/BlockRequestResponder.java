package network.superblock.blockstore;

import static java.util.Objects.requireNonNull;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.superblock.blockstore.domain.RollupAllowances;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.service.lifecycle.Failures;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Serves sequencers' requests for stored blocks, round-robin by rollup. Runs on its own thread so
 * that it never delays a verdict. A sequencer that gets no response retries after a second.
 */
@Component
final class BlockRequestResponder implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(BlockRequestResponder.class);

  private final BlockArchive archive;
  private final VerdictSender sender;
  private final BlockMetrics metrics;
  private final InstantSource clock;
  private final RollupAllowances allowances = RollupAllowances.forRequests();
  private final ExecutorService executor =
      Executors.newSingleThreadExecutor(Thread.ofVirtual().name("block-requests").factory());

  /** Each rollup's latest request for a stored block. A sequencer requests one at a time. */
  private final Map<ChainId, BlockRequest> waiting = new ConcurrentHashMap<>();

  BlockRequestResponder(
      BlockArchive archive, VerdictSender sender, BlockMetrics metrics, InstantSource clock) {
    this.archive = archive;
    this.sender = sender;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Sends the requested blocks to the verdict topic asynchronously. Skips unknown blocks. */
  void respond(List<BlockRequest> requests) {
    for (var request : requests) {
      var chain = request.chain();
      if (waiting.put(chain, request) == null) {
        executor.execute(() -> respond(requireNonNull(waiting.remove(chain))));
      }
    }
  }

  private void respond(BlockRequest request) {
    var chain = request.chain();
    if (allowances.isUsedUp(chain, clock.instant())) {
      metrics.ignored(chain, BlockMetrics.Limit.REQUESTS);
      return;
    }
    try {
      var found = archive.find(chain, request.block().hash());
      allowances.charge(chain, found, clock.instant());
      metrics.requested(found.isPresent());
      if (found.isEmpty()) {
        log.warn("no stored block matches the request {}", request);
      }
      sender.send(found.stream().toList());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.warn("cannot respond to the request {}: {}", request, Failures.describe(e));
    }
  }

  @Override
  public void close() {
    var _ = executor.shutdownNow();
  }
}
