package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.validation.ValidationOutcome.forwardOnly;
import static network.superblock.preconfirmation.validation.ValidationOutcome.ignored;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Optional;
import network.superblock.ethereum.Hash32;
import network.superblock.libp2p.peer.PeerId;
import network.superblock.preconfirmation.api.SdkEvent;
import network.superblock.preconfirmation.api.SdkEvent.Origin;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.signature.SignerRecovery;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.Preconfirmation;
import network.superblock.preconfirmation.ssz.RawTxList;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.CommitmentWrite;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.Equivocation;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PendingCommitment;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationOutcome.Status;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates and stores preconfirmations and transaction lists, on the writer thread only. */
final class CommitmentImporter {

  private static final Logger log = LoggerFactory.getLogger(CommitmentImporter.class);
  private static final int RETRY_BATCH_SIZE = 256;
  private static final Duration SEEN_PRUNING = Duration.ofMinutes(1);

  private final CommitmentRules rules;
  private final PreconfirmationStorage storage;
  private final EventBus events;
  private final InstantSource clock;
  private final Duration pendingTtl;
  private PreconfHead announced = PreconfHead.NONE;
  private Instant seenPruned = Instant.EPOCH;
  private boolean isPruned;
  private boolean isStorageDown;
  private int skipped;

  CommitmentImporter(
      CommitmentRules rules,
      PreconfirmationStorage storage,
      EventBus events,
      InstantSource clock,
      Duration pendingTtl) {
    this.rules = rules;
    this.storage = storage;
    this.events = events;
    this.clock = clock;
    this.pendingTtl = pendingTtl;
  }

  /** Validates and stores a preconfirmation, then does the same for those that waited for it. */
  ValidationOutcome commitment(
      SignerRecovery.Signed recovered, Optional<PeerId> from, Origin origin) {
    var known = KnownCommitment.of(recovered.signer(), recovered.canonical());
    var stored = storage.commitment(known.hash());
    if (stored.isPresent() && stored.get().signer().equals(known.signer())) {
      return known(recovered, known);
    }
    var outcome = validate(known);
    switch (outcome.status()) {
      case VALID -> {
        outcome = store(known, Optional.empty(), origin, outcome);
        if (outcome.isValid()) {
          importDescendants(known.hash());
        }
      }
      case PENDING -> addPending(known, outcome.reason(), from);
      case IGNORED, INVALID -> {}
    }
    return recovered.malleated() && outcome.isValid()
        ? ValidationOutcome.validLocally(ValidationReason.MALLEATED)
        : outcome;
  }

  /**
   * Decides whether to forward a gossiped preconfirmation that is already stored. It is forwarded
   * if it is valid, because the stored copy may never have been: copies with a malleated (high-s)
   * signature are stored but not forwarded.
   */
  private ValidationOutcome known(SignerRecovery.Signed recovered, KnownCommitment known) {
    var maySend = !recovered.malleated() && validate(known).equals(ValidationOutcome.valid());
    return maySend ? forwardOnly(ValidationReason.DUPLICATE) : ignored(ValidationReason.DUPLICATE);
  }

  /**
   * Validates and stores a preconfirmation and transaction list that this node is about to publish.
   * A preconfirmation whose slot has ended is still stored, because the next block needs a parent.
   */
  ValidationOutcome publish(SignerRecovery.Signed recovered, Optional<RawTxList> list) {
    if (recovered.malleated()) {
      return ignored(ValidationReason.MALLEATED);
    }
    var known = KnownCommitment.of(recovered.signer(), recovered.canonical());
    var outcome = validate(known);
    // Our own preconfirmation cannot be validated yet, and its slot has ended, so the caller will
    // not retry it. Buffer it, because later preconfirmations need it as their parent.
    if (outcome.status() == Status.PENDING && isSlotOver(known.preconfirmation())) {
      list.ifPresent(it -> txList(it, Origin.LOCAL));
      addPending(known, outcome.reason(), Optional.empty());
    }
    if (!outcome.equals(ValidationOutcome.valid())) {
      return outcome.isValid() ? ignored(outcome.reason()) : outcome;
    }
    var kept = store(known, list, Origin.LOCAL, outcome);
    if (kept.isValid()) {
      importDescendants(known.hash());
    }
    var isStored = kept.isValid() || kept.reason() == ValidationReason.DUPLICATE;
    return isStored && isSlotOver(known.preconfirmation())
        ? ignored(ValidationReason.TOO_LATE)
        : kept;
  }

  boolean isSlotOver(Preconfirmation promised) {
    var now = UInt256.of(Math.max(clock.instant().getEpochSecond(), 0));
    return now.isAfter(promised.submissionWindowEnd());
  }

  private ValidationOutcome validate(KnownCommitment known) {
    var parent = storage.commitment(known.parent());
    return rules.validate(known, parent, storage.confirmedTip());
  }

  /** Stores a block's transaction list whose size and hash were already validated. */
  ValidationOutcome txList(RawTxList list, Origin origin) {
    return switch (storage.storeTxList(list, clock.instant())) {
      case STORED -> {
        publishTxListAccepted(list, origin);
        yield ValidationOutcome.valid();
      }
      case ALREADY_STORED -> ignored(ValidationReason.DUPLICATE);
      case STORAGE_FULL -> ignored(ValidationReason.BACKPRESSURE);
    };
  }

  /** Stores the last block confirmed on L1, and deletes the preconfirmations of earlier blocks. */
  void confirm(ConfirmedTip tip) {
    storage.setConfirmedTip(tip);
    isPruned = false;
    housekeep();
  }

  /**
   * Revalidates all preconfirmations from block {@code first} onwards after an L1 reorg.
   *
   * @return the highest block that is still valid
   */
  PreconfHead reorganise(UInt256 first) {
    var rewind = new Reverification(rules, storage).from(first, clock.instant());
    storage.rewind(rewind);
    log.debug("{} commitments removed, {} pending", rewind.gone().size(), rewind.waiting().size());
    announce(rewind.head());
    return rewind.head();
  }

  /** Prunes storage and revalidates pending preconfirmations. Tolerates storage outages. */
  void housekeep() {
    try {
      prune();
      storage.prunePending(
          storage.confirmedTip().map(ConfirmedTip::blockNumber), clock.instant().minus(pendingTtl));
      retrySchedule();
      storage.pendingReady(RETRY_BATCH_SIZE).forEach(this::retry);
      announce(storage.head());
      if (isStorageDown) {
        log.info("the storage is back");
      }
      isStorageDown = false;
    } catch (SdkException.Storage e) {
      if (!isStorageDown) {
        log.warn("the node waits for its storage: {}", e.describe());
      }
      isStorageDown = true;
    }
  }

  private void prune() {
    var now = clock.instant();
    if (!isPruned) {
      storage.confirmedTip().ifPresent(tip -> storage.prune(tip.blockNumber(), now));
      isPruned = true;
    }
    if (now.isBefore(seenPruned.plus(SEEN_PRUNING))) {
      return;
    }
    storage.pruneSeen(now);
    seenPruned = now;
  }

  /**
   * Retries validation for a batch of the preconfirmations whose scheduled signer was unknown. Each
   * call takes the next batch, so that all of them are eventually retried.
   */
  private void retrySchedule() {
    var some = storage.pendingSchedule(skipped, RETRY_BATCH_SIZE);
    var staying = 0;
    for (var pending : some) {
      if (rules.validateSchedule(pending.commitment()).status() == Status.PENDING) {
        staying++;
      } else {
        retry(pending);
      }
    }
    skipped = some.size() < RETRY_BATCH_SIZE ? 0 : skipped + staying;
  }

  private ValidationOutcome store(
      KnownCommitment known, Optional<RawTxList> list, Origin origin, ValidationOutcome outcome) {
    return switch (storage.storeCommitment(known, list)) {
      case CommitmentWrite.Stored(var head, var withNewList) -> {
        if (withNewList) {
          list.ifPresent(sent -> publishTxListAccepted(sent, origin));
        }
        events.publish(new SdkEvent.CommitmentAccepted(known, origin));
        announce(head);
        yield outcome;
      }
      case CommitmentWrite.AlreadyStored(var withNewList) -> {
        if (withNewList) {
          list.ifPresent(sent -> publishTxListAccepted(sent, origin));
        }
        yield ignored(ValidationReason.DUPLICATE);
      }
      case CommitmentWrite.Contradicts(var first) -> {
        var proof = new Equivocation(known.promise(), first, known.signed());
        storage.addEvidence(proof);
        events.publish(new SdkEvent.EquivocationFound(proof));
        yield ignored(ValidationReason.EQUIVOCATION);
      }
      case CommitmentWrite.StorageFull _ -> ignored(ValidationReason.BACKPRESSURE);
    };
  }

  private void publishTxListAccepted(RawTxList list, Origin origin) {
    events.publish(new SdkEvent.TxListAccepted(list.hash(), list.txList().size(), origin));
  }

  private void announce(PreconfHead head) {
    if (head.equals(announced)) {
      return;
    }
    announced = head;
    events.publish(new SdkEvent.HeadChanged(head));
  }

  private void addPending(KnownCommitment known, ValidationReason reason, Optional<PeerId> from) {
    var peer = from.map(PeerId::toString).orElse("");
    var missing = Reverification.missing(reason);
    storage.addPending(new PendingCommitment(known, missing, peer, clock.instant()));
    events.publish(new SdkEvent.CommitmentPending(known, reason));
  }

  /**
   * Imports the buffered preconfirmations that were waiting for this parent, recursively. If the
   * storage fails, a periodic task imports the remaining ones later.
   */
  private void importDescendants(Hash32 parent) {
    var parents = new ArrayDeque<Hash32>();
    parents.add(parent);
    try {
      while (!parents.isEmpty()) {
        for (var child : storage.pendingChildren(parents.removeFirst())) {
          if (tryImport(child)) {
            parents.add(child.commitment().hash());
          }
        }
      }
    } catch (SdkException.Storage e) {
      log.debug("the children of {} wait for the storage", parent, e);
    }
  }

  private void retry(PendingCommitment pending) {
    if (tryImport(pending)) {
      importDescendants(pending.commitment().hash());
    }
  }

  /**
   * Revalidates a preconfirmation that waited for its parent or the signer schedule. Returns
   * whether it is now stored as valid; after a storage failure it stays pending.
   */
  private boolean tryImport(PendingCommitment pending) {
    var known = pending.commitment();
    var outcome = validate(known);
    if (outcome.status() == Status.PENDING) {
      var missing = Reverification.missing(outcome.reason());
      if (missing != pending.missing()) {
        storage.addPending(pending.waitingFor(missing));
      }
      return false;
    }
    var isKept =
        outcome.isValid() && store(known, Optional.empty(), Origin.GOSSIP, outcome).isValid();
    if (!isKept) {
      storage.removePending(known);
    }
    return isKept;
  }
}
