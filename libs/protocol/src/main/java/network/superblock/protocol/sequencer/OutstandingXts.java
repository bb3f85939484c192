package network.superblock.protocol.sequencer;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.LostBundle;
import network.superblock.protocol.message.SlotOpening;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;

/** The xTs decided 1 that no accepted block of the rollup holds yet, in the order of the log. */
final class OutstandingXts {

  /**
   * A committed bundle.
   *
   * @param candidate the block that was voted on: the rollup's block of that number holds the xTs
   * @param wasDropped whether a rewind took the xTs, and {@code candidate} is the block that held
   *     them
   */
  record Outstanding(List<XtId> xts, BlockRef candidate, boolean wasDropped) {
    Outstanding(List<XtId> xts, BlockRef candidate) {
      this(xts, candidate, false);
    }

    Outstanding(LostBundle lost) {
      this(lost.xts(), lost.block(), true);
    }
  }

  private static final int JUDGED_INSTANCES = 4096;

  private final ChainId chain;
  private final TreeMap<InstanceId, Outstanding> xts = new TreeMap<>();

  /**
   * The block store's last word on recent instances: empty if it needs them no more. The log and
   * the verdicts are read in parallel, so an older record of the log must not undo that word.
   */
  private final SequencedMap<InstanceId, Optional<Outstanding>> judged = new LinkedHashMap<>();

  private InstanceId decided = new InstanceId(new Slot(0), new SequenceNumber(0));
  private Slot sealed = new Slot(0);

  OutstandingXts(ChainId chain) {
    this.chain = chain;
  }

  void read(SlotOpening slot) {
    xts.clear();
    sealed = slot.ledger().sealed();
    var rollup = slot.ledger().rollups().get(chain);
    if (rollup == null) {
      return;
    }
    // An outstanding xT was voted on with a child of the accepted head.
    var number = rollup.head().number().next();
    slot.ledger()
        .unsettled()
        .forEach((instance, xt) -> {
          var candidate = rollup.outstanding().get(instance);
          if (candidate != null) {
            xts.put(instance, new Outstanding(xt.ids(), new BlockRef(number, candidate)));
          }
        });
    rollup.rewinds().lost().forEach((instance, lost) -> xts.put(instance, new Outstanding(lost)));
    judged.forEach(this::apply);
  }

  /** Whether the instance was not decided yet, as far as the log was read. */
  boolean isOpen(InstanceId instance) {
    return instance.compareTo(decided) > 0;
  }

  /** Says whether an instance of this rollup starts, and was not decided yet. */
  boolean startsHere(StartSc start) {
    return start.bundle().concerns(chain) && isOpen(start.instance());
  }

  /** Says whether the record commits an instance of this rollup, and was not read before. */
  boolean commitsHere(Decided end) {
    return end.decision() instanceof Decision.Commit(var votes)
        && votes.containsKey(chain)
        && isOpen(end.instance());
  }

  void read(Decided end) {
    decided = end.instance();
    if (end.decision() instanceof Decision.Commit(var votes)
        && votes.containsKey(chain)
        && !judged.containsKey(end.instance())) {
      var candidate = votes.get(chain).ballot().candidate();
      xts.put(
          end.instance(),
          new Outstanding(end.xts(), new BlockRef(candidate.number(), candidate.hash())));
    }
  }

  void seal(Slot slot) {
    if (slot.isAfter(sealed)) {
      sealed = slot;
    }
  }

  /** Forgets the instances that an accepted block holds. */
  void accept(Collection<InstanceId> accepted) {
    accepted.forEach(instance -> judge(instance, Optional.empty()));
  }

  /** A rewind has made these bundles outstanding again. */
  void lose(SortedMap<InstanceId, LostBundle> bundles) {
    bundles.forEach((instance, lost) -> judge(instance, Optional.of(new Outstanding(lost))));
  }

  private void judge(InstanceId instance, Optional<Outstanding> word) {
    judged.putLast(instance, word);
    if (judged.size() > JUDGED_INSTANCES) {
      judged.pollFirstEntry();
    }
    apply(instance, word);
  }

  private void apply(InstanceId instance, Optional<Outstanding> word) {
    word.ifPresentOrElse(bundle -> xts.put(instance, bundle), () -> xts.remove(instance));
  }

  /** Lists the bundles in the order of the log. */
  Collection<Outstanding> bundles() {
    return Collections.unmodifiableCollection(xts.values());
  }

  boolean wasDropped(BlockRef block) {
    return xts.values().stream().anyMatch(it -> it.wasDropped() && it.candidate().equals(block));
  }

  /** Forgets the bundle whose candidate block was rejected. */
  void reject(BlockRef candidate) {
    xts.values().removeIf(xt -> xt.candidate().equals(candidate));
  }

  /** Says whether an outstanding xT belongs to a sealed slot. */
  boolean areOverdue() {
    return !xts.isEmpty() && !xts.firstKey().slot().isAfter(sealed);
  }

  /** Returns the last bundle owed after {@code sent}. Its candidate block holds all owed xTs. */
  Optional<Outstanding> owedAfter(BlockNumber sent) {
    return Optional.ofNullable(xts.lastEntry())
        .map(Map.Entry::getValue)
        .filter(last -> last.candidate().number().compareTo(sent) > 0);
  }

  List<XtId> ids() {
    return xts.values().stream().flatMap(bundle -> bundle.xts().stream()).toList();
  }
}
