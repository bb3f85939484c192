package network.superblock.sequencer.domain.voting;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.settlement.UndecidedInstance;
import network.superblock.sequencer.domain.voting.BundleParticipation.Inherited;

/**
 * Finds, after a restart, the bundle on which the rollup may still have a pending vote. Topics are
 * read in parallel, so a vote may arrive before its instance's start or after its decision.
 */
public final class EarlierVotes {

  private final SortedMap<InstanceId, XtId> started = new TreeMap<>();
  private final SortedMap<InstanceId, VoteNumber> votes = new TreeMap<>();
  private final Set<InstanceId> decided = new HashSet<>();

  /** The pre-committed instance that has outlasted its slot. */
  private Optional<InstanceId> carried = Optional.empty();

  public void start(InstanceId instance, XtId xt) {
    started.put(instance, xt);
  }

  public void decide(InstanceId instance) {
    decided.add(instance);
  }

  public void vote(InstanceId instance, VoteNumber number) {
    votes.merge(instance, number, (one, other) -> one.isAfter(other) ? one : other);
  }

  /**
   * Returns the undecided bundle on which the sequencer may have voted before its restart. The
   * result includes a vote sequence number that is high enough to withdraw all of those votes.
   *
   * @param slot the latest slot; bundles of earlier slots are decided, unless its opening lists
   *     them
   */
  public Optional<Inherited> running(Slot slot) {
    return started.entrySet().stream()
        .filter(xt -> !decided.contains(xt.getKey()) && !hasEnded(xt.getKey(), slot))
        .reduce((_, last) -> last)
        .map(xt ->
            new Inherited(
                xt.getKey(),
                xt.getValue(),
                votes.getOrDefault(xt.getKey(), VoteNumber.NONE).next()));
  }

  /** Drops earlier slots' votes, which would otherwise pile up on a standby sequencer. */
  public void open(Slot slot, Optional<UndecidedInstance> undecided) {
    carried = undecided.map(UndecidedInstance::instance);
    undecided.ifPresent(it -> start(it.instance(), it.xts().getFirst()));
    started.keySet().removeIf(instance -> hasEnded(instance, slot));
    votes.keySet().removeIf(instance -> hasEnded(instance, slot));
    decided.removeIf(instance -> hasEnded(instance, slot));
  }

  private boolean hasEnded(InstanceId instance, Slot slot) {
    return slot.isAfter(instance.slot()) && !carried.equals(Optional.of(instance));
  }
}
