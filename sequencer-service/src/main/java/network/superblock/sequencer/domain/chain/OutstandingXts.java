package network.superblock.sequencer.domain.chain;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.block.LostBundle;
import network.superblock.protocol.message.slot.SlotOpening;
import network.superblock.protocol.message.vote.CandidateRef;
import network.superblock.protocol.message.vote.CommitProof;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.sequencer.domain.api.SequencerAlert;
import network.superblock.sequencer.domain.api.SequencerRules;

/**
 * The committed xTs that are in no accepted block of the rollup yet, in log order. A commit counts
 * only if the signed votes in it prove it.
 */
public final class OutstandingXts {

  /**
   * A committed bundle that is in no accepted block of the rollup yet.
   *
   * @param candidate the block that executed the xTs: the candidate block that was voted on, or the
   *     block that a reorg removed
   * @param parentHash that block's parent; zero after a reorg
   * @param wasDropped whether a reorg removed the xTs from the chain
   */
  public record Outstanding(
      List<XtId> xts, BlockRef candidate, Hash32 parentHash, boolean wasDropped) {

    Outstanding(List<XtId> xts, CandidateRef candidate) {
      this(xts, new BlockRef(candidate.number(), candidate.hash()), candidate.parentHash(), false);
    }

    Outstanding(LostBundle lost) {
      this(lost.xts(), lost.block(), Hash32.ZERO, true);
    }
  }

  private static final int MAX_VERDICTS = 4096;
  private static final CommitProof NO_VOTES = new CommitProof(Collections.emptySortedMap());

  private final ChainId chain;
  private final boolean canRewind;
  private final CommitCheck check;
  private final Consumer<SequencerAlert> alerts;
  private final TreeMap<InstanceId, Outstanding> xts = new TreeMap<>();

  /**
   * The block store's reports about recent bundles: a value if a reorg removed the bundle, or empty
   * if the bundle needs no more inclusion. They override the publisher's records, which may be
   * older.
   */
  private final SequencedMap<InstanceId, Optional<Outstanding>> verdicts = new LinkedHashMap<>();

  private InstanceId decided = new InstanceId(new Slot(0), new SequenceNumber(0));
  private Slot sealed = new Slot(0);

  public OutstandingXts(SequencerRules rules, Consumer<SequencerAlert> alerts) {
    this.chain = rules.chain();
    this.canRewind = rules.op().isPresent();
    this.check = new CommitCheck(chain, rules.signatures());
    this.alerts = alerts;
  }

  public void read(SlotOpening slot) {
    xts.clear();
    sealed = slot.ledger().sealed();
    var rollup = slot.ledger().rollups().get(chain);
    if (rollup == null) {
      return;
    }
    var lost = plausible(rollup.rewinds().lost());
    for (var instance : rollup.outstanding().keySet()) {
      var bundle = slot.ledger().unsettled().get(instance);
      if (bundle != null && !lost.containsKey(instance)) {
        addIfProven(
            instance, bundle.ids(), slot.ledger().commits().getOrDefault(instance, NO_VOTES));
      }
    }
    lost.forEach((instance, bundle) -> xts.put(instance, new Outstanding(bundle)));
    verdicts.forEach(this::apply);
  }

  /** Returns whether no decision on this two-phase commit has been read from Kafka yet. */
  boolean isOpen(InstanceId instance) {
    return instance.compareTo(decided) > 0;
  }

  /** Returns whether the record starts an undecided bundle that involves this rollup. */
  public boolean startsHere(StartSc start) {
    return start.bundle().concerns(chain) && isOpen(start.instance());
  }

  /** Returns whether this is a commit decision that involves this rollup and is not a duplicate. */
  public boolean commitsHere(Decided end) {
    return end.decision() instanceof Decision.Commit(var votes)
        && votes.containsKey(chain)
        && isOpen(end.instance());
  }

  /** Applies the publisher's decision. Returns true for a commit backed by valid signed votes. */
  public boolean read(Decided end) {
    var isProven =
        end.decision() instanceof Decision.Commit commit
            && addIfProven(end.instance(), end.xts(), CommitProof.of(commit));
    // Ignore a commit without valid votes. Otherwise a forged one with a high instance id would
    // make all earlier instances count as decided.
    if (isProven || !end.decision().isCommit()) {
      decided = end.instance();
    }
    return isProven;
  }

  /** Forgets a bundle whose pre-commit has ended in an abort. */
  public void forget(InstanceId instance) {
    xts.remove(instance);
  }

  private boolean addIfProven(InstanceId instance, List<XtId> ids, CommitProof proof) {
    var fault = check.fault(instance, ids, proof);
    fault.ifPresent(reason -> alerts.accept(new SequencerAlert.CommitRefused(instance, reason)));
    if (fault.isEmpty() && !verdicts.containsKey(instance)) {
      xts.put(instance, new Outstanding(ids, requireNonNull(proof.votes().get(chain)).candidate()));
    }
    return fault.isEmpty();
  }

  public void seal(Slot slot) {
    if (slot.isAfter(sealed)) {
      sealed = slot;
    }
  }

  /** Stops tracking committed bundles once the block store has accepted a block with them. */
  void accept(Collection<InstanceId> accepted) {
    accepted.forEach(instance -> recordVerdict(instance, Optional.empty()));
  }

  /**
   * Records that a reorg removed these committed bundles, so the rollup must include them again.
   */
  void lose(SortedMap<InstanceId, LostBundle> bundles) {
    plausible(bundles)
        .forEach((instance, lost) -> recordVerdict(instance, Optional.of(new Outstanding(lost))));
  }

  /**
   * Filters out implausible reports that committed bundles were reorged out: those for a standalone
   * rollup, which cannot reorg, and those that list no xT.
   */
  private SortedMap<InstanceId, LostBundle> plausible(SortedMap<InstanceId, LostBundle> bundles) {
    var plausible = new TreeMap<>(bundles);
    plausible.values().removeIf(lost -> !canRewind || lost.xts().isEmpty());
    return plausible;
  }

  private void recordVerdict(InstanceId instance, Optional<Outstanding> verdict) {
    verdicts.putLast(instance, verdict);
    if (verdicts.size() > MAX_VERDICTS) {
      verdicts.pollFirstEntry();
    }
    apply(instance, verdict);
  }

  private void apply(InstanceId instance, Optional<Outstanding> verdict) {
    verdict.ifPresentOrElse(bundle -> xts.put(instance, bundle), () -> xts.remove(instance));
  }

  /** Lists the committed bundles that are in no accepted block yet, in commit order. */
  public Collection<Outstanding> bundles() {
    return Collections.unmodifiableCollection(xts.values());
  }

  public boolean wasDropped(BlockRef block) {
    return xts.values().stream().anyMatch(it -> it.wasDropped() && it.candidate().equals(block));
  }

  /** Returns whether this is the candidate block of a committed bundle that awaits inclusion. */
  public boolean isCommittedCandidate(BlockRef block) {
    return xts.values().stream().anyMatch(it -> !it.wasDropped() && it.candidate().equals(block));
  }

  /** Returns the candidate block of the last bundle that committed on this parent block. */
  public Optional<BlockRef> candidateOn(BlockRef parent) {
    return xts.reversed().values().stream()
        .filter(it -> it.parentHash().equals(parent.hash()))
        .map(Outstanding::candidate)
        .findFirst();
  }

  /**
   * Returns whether a committed xT is overdue: its slot has been sealed, but the block store has
   * accepted no block that contains it.
   */
  public boolean areOverdue() {
    return !xts.isEmpty() && !xts.firstKey().slot().isAfter(sealed);
  }

  /**
   * Returns the last committed bundle, unless a block at its candidate block's height has already
   * been sent. That candidate block contains all xTs that the rollup must still include.
   */
  public Optional<Outstanding> owedAfter(BlockNumber sent) {
    return Optional.ofNullable(xts.lastEntry())
        .map(Map.Entry::getValue)
        .filter(last -> last.candidate().number().compareTo(sent) > 0);
  }

  public List<XtId> ids() {
    return xts.values().stream().flatMap(bundle -> bundle.xts().stream()).toList();
  }
}
