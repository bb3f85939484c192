package network.superblock.preconfirmation;

import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Hash32;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.KnownCommitment;
import network.superblock.preconfirmation.storage.PendingCommitment.Missing;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.storage.ReorgChanges;
import network.superblock.preconfirmation.validation.CommitmentRules;
import network.superblock.preconfirmation.validation.ValidationReason;

/** Determines which stored preconfirmations are still valid after an L1 reorg. Writes nothing. */
final class Reverification {

  private final CommitmentRules rules;
  private final PreconfirmationStorage storage;
  private final Optional<ConfirmedTip> tip;
  private final Map<Hash32, KnownCommitment> stillValid = new HashMap<>();
  private final Map<Hash32, Missing> waiting = new LinkedHashMap<>();
  private final Set<Hash32> gone = new HashSet<>();

  Reverification(CommitmentRules rules, PreconfirmationStorage storage) {
    this.rules = rules;
    this.storage = storage;
    this.tip = storage.confirmedTip();
  }

  /** Revalidates preconfirmations from block {@code first} on, except those confirmed on L1. */
  ReorgChanges from(UInt256 first, Instant now) {
    var lowest =
        tip.map(decided -> decided.blockNumber().next())
            .filter(next -> next.isAfter(first))
            .orElse(first);
    storage.allFrom(lowest).forEach(this::revalidate);
    return new ReorgChanges(gone, waiting, now, headBelow(lowest));
  }

  private void revalidate(KnownCommitment known) {
    var outcome = rules.validate(known, parentOf(known), tip);
    switch (outcome.status()) {
      case VALID -> stillValid.put(known.hash(), known);
      case PENDING -> waiting.put(known.hash(), missing(outcome.reason()));
      case IGNORED, INVALID -> gone.add(known.hash());
    }
  }

  private Optional<KnownCommitment> parentOf(KnownCommitment known) {
    var parent = known.parent();
    if (gone.contains(parent) || waiting.containsKey(parent)) {
      return Optional.empty();
    }
    return Optional.ofNullable(stillValid.get(parent)).or(() -> storage.commitment(parent));
  }

  static Missing missing(ValidationReason reason) {
    return reason == ValidationReason.MISSING_PARENT ? Missing.PARENT : Missing.SCHEDULE;
  }

  private PreconfHead headBelow(UInt256 lowest) {
    var head =
        stillValid.values().stream()
            .map(known -> PreconfHead.of(known.preconfirmation()))
            .max(PreconfHead.BY_SLOT)
            .or(() -> storage.latestBelow(lowest).map(k -> PreconfHead.of(k.preconfirmation())))
            .orElse(PreconfHead.NONE);
    return tip.map(ConfirmedTip::blockNumber)
        .filter(decided -> decided.isAfter(head.blockNumber()))
        .map(decided -> new PreconfHead(decided, UInt256.ZERO))
        .orElse(head);
  }
}
