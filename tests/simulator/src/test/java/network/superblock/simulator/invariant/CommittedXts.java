package network.superblock.simulator.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.Accepted;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.simulator.ethereum.Blocks;

/**
 * Each xT decided 1 is in exactly one accepted block of each participant, whole, before any xT
 * decided later there, and no other xT is. {@link OpChains} covers OP rollups, and says when an xT
 * may break.
 */
final class CommittedXts extends Invariant {

  private final Blocks blocks;
  private final Set<ChainId> opStack;
  private final Map<XtId, Set<ChainId>> participants = new HashMap<>();
  private final SortedMap<ChainId, List<XtId>> committed = new TreeMap<>();
  private final SortedMap<ChainId, List<XtId>> included = new TreeMap<>();
  private final Set<Hash32> validated = new HashSet<>();
  private final Set<ChainId> absent = new HashSet<>();

  CommittedXts(Blocks blocks, Set<ChainId> opStack) {
    super("each committed xT is in one block of each participant, in the log's order");
    this.blocks = blocks;
    this.opStack = opStack;
  }

  void excuse(ChainId chain) {
    absent.add(chain);
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof StartSc start) {
      participants.put(start.bundle().firstId(), start.bundle().chains());
    }
    if (record instanceof Decided decided && decided.decision() instanceof Decision.Commit) {
      for (var chain : participants.getOrDefault(decided.xts().getFirst(), Set.of())) {
        if (!opStack.contains(chain)) {
          committed.computeIfAbsent(chain, _ -> new ArrayList<>()).addAll(decided.xts());
        }
      }
    }
  }

  @Override
  void validated(BlockVerdict verdict) {
    if (verdict instanceof BlockVerdict.Broken report && !opStack.contains(report.chain())) {
      var asked = committed.computeIfAbsent(report.chain(), _ -> new ArrayList<>());
      report.xts().forEach(broken -> asked.remove(broken.xt()));
    }
    if (!(verdict instanceof Accepted block)
        || opStack.contains(block.chain())
        || !validated.add(block.hash())) {
      return;
    }
    var held = blocks.of(block.hash()).xts();
    var all = included.computeIfAbsent(block.chain(), _ -> new ArrayList<>());
    all.addAll(held);
    var asked = committed.getOrDefault(block.chain(), List.of());
    require(
        all.size() <= asked.size() && asked.subList(0, all.size()).equals(all),
        () -> on(block.chain(), "holds " + all + " where " + asked + " were decided 1"));
  }

  @Override
  void ended() {
    committed.forEach((chain, asked) -> {
      var held = included.getOrDefault(chain, List.of());
      require(
          held.equals(asked) || absent.contains(chain),
          () -> on(chain, "holds " + held + " in the end, not " + asked));
    });
  }
}
