package network.superblock.blockstore;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.Placement;
import network.superblock.blockstore.postgres.BlockArchive;
import network.superblock.blockstore.postgres.ChainChanges;
import network.superblock.blockstore.postgres.ChainStore;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.log.LogPosition;
import network.superblock.protocol.block.BlockFault;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.BlockVerdict.CandidateAccepted;
import network.superblock.protocol.message.BlockVerdict.Rejected;
import network.superblock.service.failpoint.Failpoints;
import network.superblock.service.postgres.TopicPositions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A transactional outbox: persists verdicts together with the chain states and topic offsets, and
 * only then sends them. Holds the database lease for one leader term. Confined to the loop's
 * thread.
 */
final class VerdictOutbox {

  private static final Logger log = LoggerFactory.getLogger(VerdictOutbox.class);
  private static final int VERDICTS_PER_TRANSACTION = 128;

  private final ChainStore store;
  private final TopicPositions.Lease lease;
  private final BlockArchive archive;
  private final VerdictSender sender;
  private final BlockMetrics metrics;
  private final Map<ChainId, ChainState> stored;
  private final List<BlockWithVerdict> unstored = new ArrayList<>();
  private final List<BlockVerdict> verdicts = new ArrayList<>();
  private final List<Placement> placements = new ArrayList<>();
  private final List<BlockVerdict> repeated = new ArrayList<>();
  private final List<SettlementChange> settlements = new ArrayList<>();
  private boolean isStoringDue;

  VerdictOutbox(
      ChainStore store,
      TopicPositions.Lease lease,
      Map<ChainId, ChainState> stored,
      BlockArchive archive,
      VerdictSender sender,
      BlockMetrics metrics) {
    this.store = store;
    this.lease = lease;
    this.stored = new HashMap<>(stored);
    this.archive = archive;
    this.sender = sender;
    this.metrics = metrics;
  }

  /** Sends the verdicts that the previous leader stored and may not have sent. */
  void resend() throws InterruptedException {
    sender.send(store.unsentVerdicts());
  }

  void add(BlockWithVerdict validated) {
    acceptedBefore(validated.verdict())
        .ifPresentOrElse(
            repeated::add,
            () -> {
              unstored.add(validated);
              verdicts.add(validated.verdict());
            });
  }

  /** Adds a verdict to the outbox without a block to store, as for a rewind or finality report. */
  void add(BlockVerdict verdict) {
    verdicts.add(verdict);
  }

  void add(Placement placement) {
    placements.add(placement);
  }

  void add(SettlementChange settlement) {
    settlements.add(settlement);
  }

  /** Forces the next flush to write to the database, even if no verdict is pending. */
  void requireStoring() {
    isStoringDue = true;
  }

  /**
   * Returns true if the database write of the pending verdicts may be deferred, to batch it with
   * later ones. This speeds up a verifying client's catch-up after an outage, which yields only one
   * verdict at a time.
   */
  boolean mayDeferFlush(ChainStates chains) {
    return !isStoringDue
        && repeated.isEmpty()
        && settlements.isEmpty()
        && verdicts.size() == unstored.size()
        && unstored.size() < VERDICTS_PER_TRANSACTION
        && unstored.stream()
            .allMatch(each ->
                each.verdict() instanceof Accepted && chains.isCatchingUp(each.block().chain()));
  }

  /** Persists the pending verdicts in one transaction, then sends them to Kafka. */
  void flush(ChainStates chains, LogPosition position, Instant now) throws InterruptedException {
    if (isStoringDue || !verdicts.isEmpty() || !settlements.isEmpty()) {
      store.save(
          lease,
          position,
          new ChainChanges(stored, chains.all()),
          new ValidationResults(verdicts, unstored, placements),
          settlements,
          now);
      chains.all().forEach(state -> stored.put(state.chain(), state));
    }
    if (!unstored.isEmpty()) {
      Failpoints.reach("block-store.verdict-recorded");
    }
    unstored.forEach(metrics::stored);
    verdicts.forEach(this::report);
    sender.send(Stream.concat(verdicts.stream(), repeated.stream()).toList());
    if (!unstored.isEmpty()) {
      Failpoints.reach("block-store.verdict-sent");
    }
    unstored.clear();
    verdicts.clear();
    placements.clear();
    repeated.clear();
    settlements.clear();
    isStoringDue = false;
  }

  /** Finds the original acceptance of a block that was sent twice, to resend that verdict. */
  private Optional<BlockVerdict> acceptedBefore(BlockVerdict verdict) {
    if (!(verdict instanceof Rejected rejected) || !rejected.hasReason(BlockFault.HEIGHT_TAKEN)) {
      return Optional.empty();
    }
    for (var earlier : unstored) {
      if (earlier.verdict() instanceof Accepted accepted
          && accepted.chain().equals(rejected.chain())
          && accepted.hash().equals(rejected.hash())) {
        return Optional.of(accepted);
      }
    }
    return archive.acceptanceOf(rejected.chain(), rejected.hash());
  }

  private void report(BlockVerdict verdict) {
    metrics.validated(verdict);
    switch (verdict) {
      case Accepted accepted ->
          log.atLevel(accepted.xts().isEmpty() ? Level.DEBUG : Level.INFO)
              .log(
                  "chain {}: block {} accepted, with xTs {}",
                  accepted.chain(),
                  accepted.head().number(),
                  accepted.xts());
      case CandidateAccepted accepted ->
          log.info(
              "chain {}: candidate block {} for {} accepted",
              accepted.chain(),
              accepted.hash(),
              accepted.instance());
      case BlockVerdict.Rewound rewound ->
          log.warn(
              "chain {}: rewound to block {}, {} bundles must be restored",
              rewound.chain(),
              rewound.head().number(),
              rewound.lost().size());
      case BlockVerdict.Broken broken ->
          log.error(
              "chain {}: xTs of {} are broken, so chains {} stop trading. They ran in block {}. The first of {} is {}",
              broken.chain(),
              broken.instance(),
              broken.participants(),
              broken.hash(),
              broken.xts().size(),
              broken.xts().getFirst());
      case BlockVerdict.Finalized finalized ->
          log.debug(
              "chain {}: block {} is finalized", finalized.chain(), finalized.block().number());
      case Rejected rejected ->
          log.warn(
              "chain {}: block {} {} rejected, {}: {}",
              rejected.chain(),
              rejected.block().number(),
              rejected.hash(),
              rejected.reason(),
              rejected.detail());
    }
  }
}
