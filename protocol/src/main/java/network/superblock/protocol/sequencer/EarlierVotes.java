package network.superblock.protocol.sequencer;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.XtId;
import network.superblock.protocol.sequencer.XtRun.Inherited;

/**
 * What the topics tell a sequencer after its start of the instance that the rollup may be in. They
 * are read side by side, so a vote may be read before its instance's start or after its decision.
 */
final class EarlierVotes {

  private final SortedMap<InstanceId, XtId> started = new TreeMap<>();
  private final SortedMap<InstanceId, VoteNumber> votes = new TreeMap<>();
  private final Set<InstanceId> decided = new HashSet<>();

  void start(InstanceId instance, XtId xt) {
    started.put(instance, xt);
  }

  void decide(InstanceId instance) {
    decided.add(instance);
  }

  /** Notes a vote or a withdrawal. */
  void vote(InstanceId instance, VoteNumber number) {
    votes.merge(instance, number, (one, other) -> one.isAfter(other) ? one : other);
  }

  /**
   * The instance that the rollup is in, with the number of the withdrawal that voids whatever was
   * voted in it. Those of earlier slots were decided before {@code slot}, the last one, was opened.
   */
  Optional<Inherited> running(Slot slot) {
    return started.entrySet().stream()
        .filter(xt -> !decided.contains(xt.getKey()) && !slot.isAfter(xt.getKey().slot()))
        .reduce((_, last) -> last)
        .map(xt ->
            new Inherited(
                xt.getKey(),
                xt.getValue(),
                votes.getOrDefault(xt.getKey(), VoteNumber.NONE).next()));
  }
}
