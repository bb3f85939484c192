package network.superblock.sequencer.domain.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.message.BlockRequest;
import network.superblock.protocol.message.ProtocolMessage;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerRules;
import network.superblock.sequencer.domain.chain.KnownBlocks;

/**
 * Verifies a block that the publisher reports as the rollup's accepted head, although the client
 * lacks it and the sequencer has no record of sending it. See docs/spec/sequencer.md, Q1.
 */
final class ForeignHeadCheck {

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final String FORK = "its chain lacks a block that the rollup has sent";

  private final SequencerRules rules;
  private final Consumer<ProtocolMessage> topics;
  private final Consumer<SequencerAlert> alerts;

  private Optional<BlockRef> named = Optional.empty();

  /** When the block store was first asked for the unknown head that the publisher reported. */
  private Optional<Instant> askedSince = Optional.empty();

  /** A validly signed block whose ancestors conflict with the blocks that this rollup sent. */
  private Optional<BlockRef> forked = Optional.empty();

  private Instant nextRequestAt = Instant.MIN;
  private boolean isReported;

  ForeignHeadCheck(
      SequencerRules rules, Consumer<ProtocolMessage> topics, Consumer<SequencerAlert> alerts) {
    this.rules = rules;
    this.topics = topics;
    this.alerts = alerts;
  }

  boolean isActive() {
    return named.isPresent();
  }

  /**
   * Starts verifying a block that the publisher reports as accepted, but that the sequencer has no
   * record of sending. Each call allows one new alert if the verification fails.
   */
  void start(BlockRef block) {
    named = Optional.of(block);
    isReported = false;
  }

  /** Rejects, with an alert, a validly signed head that forks from this sequencer's sent blocks. */
  void refuse(BlockRef block) {
    start(block);
    forked = named;
    report(block, FORK);
  }

  void forget() {
    named = Optional.empty();
    askedSince = Optional.empty();
  }

  /**
   * Returns the unknown head that the publisher reported, once it is proven to be this rollup's
   * block. Otherwise returns empty, and either requests the block or raises an alert.
   *
   * @param floor the highest block that this sequencer may have sent to the block store
   * @param rewinds the rollup's reorg count; a block signed with a lower count is rejected, because
   *     it may have been reorged out
   */
  Optional<BlockRef> proven(KnownBlocks known, BlockNumber floor, long rewinds, Instant now) {
    if (named.isEmpty()) {
      return Optional.empty();
    }
    var ref = named.get();
    var block = known.find(ref);
    if (ref.number().compareTo(floor) <= 0) {
      report(ref, "the rollup has another block of that height");
    } else if (named.equals(forked)) {
      report(ref, FORK);
    } else if (block.isEmpty()) {
      ask(ref, now);
    } else if (!rules.signatures().isSignedHead(block.get())) {
      report(ref, "the sequencer has not signed it");
    } else if (block.get().head().rewinds() < rewinds) {
      report(ref, "the rollup has rewound since");
    } else {
      return named;
    }
    return Optional.empty();
  }

  Stream<Instant> wakeTimes() {
    return askedSince.map(_ -> nextRequestAt).stream();
  }

  private void ask(BlockRef block, Instant now) {
    var since = askedSince.orElse(now);
    askedSince = Optional.of(since);
    if (!now.isBefore(nextRequestAt)) {
      topics.accept(new BlockRequest(rules.chain(), block));
      nextRequestAt = now.plus(RETRY_INTERVAL);
    }
    if (now.isAfter(since.plus(rules.schedule().duration()))) {
      report(block, "the block store does not return it");
    }
  }

  private void report(BlockRef block, String reason) {
    if (!isReported) {
      isReported = true;
      alerts.accept(new SequencerAlert.HeadRefused(block, reason));
    }
  }
}
