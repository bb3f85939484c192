package network.superblock.protocol.sequencer;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.SequenceNumber;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.SlotOpening;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;

/** The xTs decided 1 that no accepted block of the rollup holds yet, in the order of the log. */
final class OutstandingXts {

  /**
   * A committed bundle.
   *
   * @param candidate the block that was voted on: the rollup's block of that number holds the xTs
   */
  record Outstanding(List<XtId> xts, BlockRef candidate) {}

  private final ChainId chain;
  private final TreeMap<InstanceId, Outstanding> xts = new TreeMap<>();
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
    if (end.decision() instanceof Decision.Commit(var votes) && votes.containsKey(chain)) {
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
    xts.keySet().removeAll(accepted);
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
