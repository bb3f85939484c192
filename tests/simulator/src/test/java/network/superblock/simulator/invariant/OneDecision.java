package network.superblock.simulator.invariant;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.Decision;

/** One decision for an instance, and no xT is decided 1 twice. */
final class OneDecision extends Invariant {

  private final Map<InstanceId, List<XtId>> running = new HashMap<>();
  private final Set<InstanceId> started = new HashSet<>();
  private final Set<XtId> committed = new LinkedHashSet<>();

  OneDecision() {
    super("one decision for an instance");
  }

  Set<XtId> committed() {
    return committed;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof StartSc start) {
      require(started.add(start.instance()), () -> start.instance() + " starts twice");
      var ids = start.bundle().ids();
      require(Collections.disjoint(committed, ids), () -> ids + ": one starts after a decision 1");
      for (var other : running.values()) {
        require(Collections.disjoint(other, ids), () -> ids + ": one runs twice at a time");
      }
      running.put(start.instance(), ids);
    }
    if (record instanceof Decided decided) {
      var xt = running.remove(decided.instance());
      require(decided.xts().equals(xt), () -> decided.instance() + " does not run and is decided");
      if (decided.decision() instanceof Decision.Commit) {
        committed.addAll(decided.xts());
      }
    }
    if (record instanceof Opens opens) {
      var undecided = opens.opening().ledger().undecided().keySet();
      require(
          running.keySet().equals(undecided),
          () -> opens.slot() + " opens while " + running + " run");
    }
  }
}
