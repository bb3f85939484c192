package network.superblock.preconfirmation;

import static network.superblock.preconfirmation.validation.ValidationOutcome.carriedOn;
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
import network.superblock.preconfirmation.validation.TxListRules;
import network.superblock.preconfirmation.validation.ValidationOutcome;
import network.superblock.preconfirmation.validation.ValidationOutcome.Status;
import network.superblock.preconfirmation.validation.ValidationReason;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Validates and stores commitments and transaction lists. Runs only on the writer thread. */
final class CommitmentImporter {

  private static final Logger log = LoggerFactory.getLogger(CommitmentImporter.class);
  private static final int REPLAYED_AT_ONCE = 256;
  private static final Duration SEEN_PRUNING = Duration.ofMinutes(1);

  private final CommitmentRules rules;
  private final PreconfirmationStorage storage;
  private final EventBus events;
  private final InstantSource clock;
  private final Duration pendingTtl;
  private PreconfHead announced = PreconfHead.NONE;
  private Instant seenPruned = Instant.EPOCH;
  private boolean isPruned;
  private boolean isStorageAway;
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

  /** Imports a well-formed commitment, and then the children that waited for it. */
  ValidationOutcome commitment(
      SignerRecovery.Signed recovered, Optional<PeerId> from, Origin origin) {
    var known = KnownCommitment.of(recovered.signer(), recovered.canonical());
    var stored = storage.commitment(known.hash());
    if (stored.isPresent() && stored.get().signer().equals(known.signer())) {
      return known(recovered, known);
    }
    var outcome = judge(known);
    switch (outcome.status()) {
      case VALID -> {
        outcome = keep(known, Optional.empty(), origin, outcome);
        if (outcome.isValid()) {
          release(known.hash());
        }
      }
      case PENDING -> waitWith(known, outcome.reason(), from);
      case IGNORED, INVALID -> {}
    }
    return recovered.malleated() && outcome.isValid()
        ? ValidationOutcome.validHere(ValidationReason.MALLEATED)
        : outcome;
  }

  /**
   * Validates an already stored commitment. A valid duplicate is still forwarded, because the first
   * copy may have had a malleated signature.
   */
  private ValidationOutcome known(SignerRecovery.Signed recovered, KnownCommitment known) {
    var maySend = !recovered.malleated() && judge(known).equals(ValidationOutcome.valid());
    return maySend ? carriedOn(ValidationReason.DUPLICATE) : ignored(ValidationReason.DUPLICATE);
  }

  /**
   * Stores a locally published commitment and its transaction list if all peers would accept them.
   * A late commitment is stored too, because the next one needs it as its parent.
   */
  ValidationOutcome publish(SignerRecovery.Signed recovered, Optional<RawTxList> list) {
    if (recovered.malleated()) {
      return ignored(ValidationReason.MALLEATED);
    }
    var known = KnownCommitment.of(recovered.signer(), recovered.canonical());
    var outcome = judge(known);
    // The slot is over, so the sender will not retry. Keep the commitment pending for its children.
    if (outcome.status() == Status.PENDING && isOver(known.preconfirmation())) {
      list.ifPresent(it -> txList(it, Origin.LOCAL));
      waitWith(known, outcome.reason(), Optional.empty());
    }
    if (!outcome.equals(ValidationOutcome.valid())) {
      return outcome.isValid() ? ignored(outcome.reason()) : outcome;
    }
    var kept = keep(known, list, Origin.LOCAL, outcome);
    if (kept.isValid()) {
      release(known.hash());
    }
    var isToldOf = kept.isValid() || kept.reason() == ValidationReason.DUPLICATE;
    return isToldOf && isOver(known.preconfirmation()) ? ignored(ValidationReason.TOO_LATE) : kept;
  }

  boolean isOver(Preconfirmation promised) {
    var now = UInt256.of(Math.max(clock.instant().getEpochSecond(), 0));
    return !promised.submissionWindowEnd().isAfter(now);
  }

  private ValidationOutcome judge(KnownCommitment known) {
    var parent = storage.commitment(known.parent());
    return rules.judge(known, parent, storage.confirmedTip());
  }

  /** Stores a transaction list that passed {@link TxListRules}. */
  ValidationOutcome txList(RawTxList list, Origin origin) {
    return switch (storage.storeTxList(list, clock.instant())) {
      case KEPT -> {
        tellOf(list, origin);
        yield ValidationOutcome.valid();
      }
      case KEPT_BEFORE -> ignored(ValidationReason.DUPLICATE);
      case NO_ROOM -> ignored(ValidationReason.BACKPRESSURE);
    };
  }

  /** Stores the confirmed tip and prunes the blocks below it. */
  void confirm(ConfirmedTip tip) {
    storage.setConfirmedTip(tip);
    isPruned = false;
    housekeep();
  }

  /**
   * Revalidates all commitments from block {@code first} onwards after an L1 reorg.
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

  /** Prunes old data and retries pending commitments. After a failure, the next run retries. */
  void housekeep() {
    try {
      prune();
      storage.prunePending(
          storage.confirmedTip().map(ConfirmedTip::blockNumber), clock.instant().minus(pendingTtl));
      retrySchedule();
      storage.pendingReady(REPLAYED_AT_ONCE).forEach(this::retry);
      announce(storage.head());
      if (isStorageAway) {
        log.info("the storage is back");
      }
      isStorageAway = false;
    } catch (SdkException.Storage e) {
      if (!isStorageAway) {
        log.warn("the node waits for its storage: {}", e.describe());
      }
      isStorageAway = true;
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
   * Retries the next page of commitments that wait for the signer schedule. Paging prevents
   * commitments whose signer is still unknown from starving the others.
   */
  private void retrySchedule() {
    var some = storage.pendingSchedule(skipped, REPLAYED_AT_ONCE);
    var staying = 0;
    for (var pending : some) {
      if (rules.judgeTurn(pending.commitment()).status() == Status.PENDING) {
        staying++;
      } else {
        retry(pending);
      }
    }
    skipped = some.size() < REPLAYED_AT_ONCE ? 0 : skipped + staying;
  }

  private ValidationOutcome keep(
      KnownCommitment known, Optional<RawTxList> list, Origin origin, ValidationOutcome outcome) {
    return switch (storage.storeCommitment(known, list)) {
      case CommitmentWrite.Kept(var head, var withNewList) -> {
        if (withNewList) {
          list.ifPresent(sent -> tellOf(sent, origin));
        }
        events.publish(new SdkEvent.CommitmentAccepted(known, origin));
        announce(head);
        yield outcome;
      }
      case CommitmentWrite.KeptBefore(var withNewList) -> {
        if (withNewList) {
          list.ifPresent(sent -> tellOf(sent, origin));
        }
        yield ignored(ValidationReason.DUPLICATE);
      }
      case CommitmentWrite.Contradicts(var first) -> {
        var proof = new Equivocation(known.promise(), first, known.signed());
        storage.addEvidence(proof);
        events.publish(new SdkEvent.EquivocationFound(proof));
        yield ignored(ValidationReason.EQUIVOCATION);
      }
      case CommitmentWrite.NoRoom _ -> ignored(ValidationReason.BACKPRESSURE);
    };
  }

  private void tellOf(RawTxList list, Origin origin) {
    events.publish(new SdkEvent.TxListAccepted(list.hash(), list.txList().size(), origin));
  }

  private void announce(PreconfHead head) {
    if (head.equals(announced)) {
      return;
    }
    announced = head;
    events.publish(new SdkEvent.HeadChanged(head));
  }

  private void waitWith(KnownCommitment known, ValidationReason reason, Optional<PeerId> from) {
    var peer = from.map(PeerId::toString).orElse("");
    var missing = Reverification.missing(reason);
    storage.addPending(new PendingCommitment(known, missing, peer, clock.instant()));
    events.publish(new SdkEvent.CommitmentPending(known, reason));
  }

  /** Imports a commitment's pending descendants. Housekeeping resumes after a storage failure. */
  private void release(Hash32 parent) {
    var parents = new ArrayDeque<Hash32>();
    parents.add(parent);
    try {
      while (!parents.isEmpty()) {
        for (var child : storage.pendingChildren(parents.removeFirst())) {
          if (isKeptNow(child)) {
            parents.add(child.commitment().hash());
          }
        }
      }
    } catch (SdkException.Storage e) {
      log.debug("the children of {} wait for the storage", parent, e);
    }
  }

  private void retry(PendingCommitment pending) {
    if (isKeptNow(pending)) {
      release(pending.commitment().hash());
    }
  }

  /**
   * Revalidates a pending commitment, and returns whether it is now stored as valid. A storage
   * failure leaves the commitment pending.
   */
  private boolean isKeptNow(PendingCommitment pending) {
    var known = pending.commitment();
    var outcome = judge(known);
    if (outcome.status() == Status.PENDING) {
      var missing = Reverification.missing(outcome.reason());
      if (missing != pending.missing()) {
        storage.addPending(pending.waitingFor(missing));
      }
      return false;
    }
    var isKept =
        outcome.isValid() && keep(known, Optional.empty(), Origin.GOSSIP, outcome).isValid();
    if (!isKept) {
      storage.removePending(known);
    }
    return isKept;
  }
}
