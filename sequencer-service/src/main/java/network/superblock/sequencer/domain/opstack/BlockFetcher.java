package network.superblock.sequencer.domain.opstack;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerRules;

/**
 * Requests from the block store the one block that an OP rollup needs next. A new block is
 * requested immediately, and the same block is retried once per second.
 */
final class BlockFetcher {

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private sealed interface State {}

  private record Idle() implements State {}

  private sealed interface Fetching extends State {
    BlockRef block();

    Instant retryAt();
  }

  /** Fetching a block from the block store in order to re-execute its committed xTs. */
  private record FetchingOwed(BlockRef block, Instant retryAt) implements Fetching {}

  /**
   * A reorged-out block is being fetched from the block store, to find the reorg's common ancestor.
   *
   * @param since when the fetch began, or when its delay last raised an alert
   */
  private record FetchingTip(BlockRef block, Instant retryAt, Instant since) implements Fetching {}

  private final SequencerRules rules;
  private final Consumer<ProtocolMessage> topics;
  private final Consumer<SequencerAlert> alerts;
  private State state = new Idle();

  BlockFetcher(
      SequencerRules rules, Consumer<ProtocolMessage> topics, Consumer<SequencerAlert> alerts) {
    this.rules = rules;
    this.topics = topics;
    this.alerts = alerts;
  }

  void fetchOwed(BlockRef block, Instant now) {
    state = new FetchingOwed(block, request(block, now));
  }

  /**
   * Requests a reorged-out block from the block store, and alerts once per slot while it is
   * missing. The publisher may have reported a block that the rollup never had.
   */
  void fetchTip(BlockRef tip, Instant now) {
    var retryAt = request(tip, now);
    var since = state instanceof FetchingTip waiting ? waiting.since() : now;
    if (now.isAfter(since.plus(rules.schedule().duration()))) {
      alerts.accept(new SequencerAlert.HeadRefused(tip, "the block store does not return it"));
      since = now;
    }
    state = new FetchingTip(tip, retryAt, since);
  }

  void stop() {
    state = new Idle();
  }

  Stream<Instant> wakeTimes() {
    return state instanceof Fetching open ? Stream.of(open.retryAt()) : Stream.empty();
  }

  /**
   * Requests the block from the block store unless it was just requested. Returns when to retry.
   */
  private Instant request(BlockRef block, Instant now) {
    if (state instanceof Fetching open
        && open.block().equals(block)
        && now.isBefore(open.retryAt())) {
      return open.retryAt();
    }
    topics.accept(new BlockRequest(rules.chain(), block));
    return now.plus(TIMEOUT);
  }
}
