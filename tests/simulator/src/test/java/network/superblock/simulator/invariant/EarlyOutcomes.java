package network.superblock.simulator.invariant;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.PreCommit;
import network.superblock.simulator.ethereum.ExecutedBlock;

/**
 * A rollup executes an xT only after a pre-commit or a commit, and the leader never aborts a
 * pre-committed instance that a rollup has executed. {@link BlockOfVote} covers the other
 * direction.
 */
final class EarlyOutcomes extends Invariant {

  private final Map<InstanceId, List<XtId>> undecided = new HashMap<>();
  private final Set<XtId> allowed = new HashSet<>();
  private final Set<XtId> executed = new HashSet<>();

  EarlyOutcomes() {
    super("an xT that a rollup executes commits");
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof PreCommit pre) {
      undecided.put(pre.instance(), pre.xts());
      allowed.addAll(pre.xts());
    }
    if (record instanceof Decided end) {
      undecided.remove(end.instance());
      if (end.decision().isCommit()) {
        allowed.addAll(end.xts());
      } else {
        require(Collections.disjoint(executed, end.xts()), () -> end.instance() + " is decided 0");
        end.xts().forEach(allowed::remove);
      }
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    require(allowed.containsAll(block.xts()), () -> on(block.chain(), "executes " + block.xts()));
    executed.addAll(block.xts());
  }

  @Override
  void ended() {
    require(undecided.isEmpty(), () -> undecided.keySet() + " are never decided");
  }
}
