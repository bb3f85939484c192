package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.Decision;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.StartSc;

/** One decision for an instance, and no xT is decided 1 twice. */
final class OneDecision extends Invariant {

  private final Map<InstanceId, XtId> running = new HashMap<>();
  private final Set<InstanceId> started = new HashSet<>();
  private final Set<XtId> committed = new HashSet<>();

  OneDecision() {
    super("one decision for an instance");
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof StartSc start) {
      require(started.add(start.instance()), () -> start.instance() + " starts twice");
      require(!committed.contains(start.id()), () -> start.id() + " starts after a decision 1");
      require(!running.containsValue(start.id()), () -> start.id() + " runs twice at a time");
      running.put(start.instance(), start.id());
    }
    if (record instanceof Decided decided) {
      var xt = running.remove(decided.instance());
      require(decided.xt().equals(xt), () -> decided.instance() + " does not run and is decided");
      if (decided.decision() instanceof Decision.Commit) committed.add(decided.xt());
    }
    if (record instanceof Opens opens)
      require(running.isEmpty(), () -> opens.slot() + " opens while " + running + " run");
  }
}
