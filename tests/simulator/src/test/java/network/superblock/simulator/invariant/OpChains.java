package network.superblock.simulator.invariant;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;
import network.superblock.simulator.opstack.OpNode;

/**
 * The publisher follows each OP rollup's chain. That chain holds each committed xT once, in the
 * order of the log, unless the xT is broken. Only a broken xT or endless rewinds suspend a pair.
 */
final class OpChains extends Invariant {

  private final Blocks blocks;
  private final int maxMissedSeals;
  private final Map<ChainId, OpNode> nodes;
  private final Map<InstanceId, Set<ChainId>> participants = new HashMap<>();
  private final Map<ChainId, List<XtId>> committed = new HashMap<>();
  private final Map<ChainId, Set<XtId>> broken = new HashMap<>();
  private final Map<ChainId, ExecutedBlock> heads = new HashMap<>();
  private final Set<InstanceId> preCommitted = new HashSet<>();
  private final Set<Hash32> accepted = new HashSet<>();
  private final Set<ChainPair> brokenPairs = new HashSet<>();

  /** These have left the registry with overdue xTs, which then break on any kind of rollup. */
  private final Set<ChainId> leftOverdue = new HashSet<>();

  private Set<ChainPair> suspended = Set.of();

  OpChains(Blocks blocks, Map<ChainId, OpNode> nodes, int maxMissedSeals) {
    super("an OP rollup holds each committed xT once, or the xT is broken");
    this.blocks = blocks;
    this.nodes = nodes;
    this.maxMissedSeals = maxMissedSeals;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof SlotRecord.Opens opens) {
      suspended = opens.opening().ledger().suspended().keySet();
      opens
          .opening()
          .ledger()
          .rollups()
          .forEach((chain, rollup) -> {
            if (rollup.missedSeals() >= maxMissedSeals && rollup.rewinds().count() > 0) {
              suspended.stream()
                  .filter(pair -> pair.first().equals(chain) || pair.second().equals(chain))
                  .forEach(brokenPairs::add);
            }
          });
      require(brokenPairs.containsAll(suspended), () -> suspended + " are suspended for nothing");
    }
    if (record instanceof SlotRecord.XtsOverdue overdue && overdue.hasLeft()) {
      leftOverdue.add(overdue.chain());
    }
    if (record instanceof SlotRecord.StartSc start) {
      var chains = start.bundle().chains();
      participants.put(start.instance(), chains);
      require(
          Collections.disjoint(suspended, ChainPair.among(chains)),
          () -> start.instance() + " starts for a suspended pair");
    }
    // A rollup may execute a pre-committed xT, and starts no other until the decision.
    if (record instanceof SlotRecord.PreCommit pre && preCommitted.add(pre.instance())) {
      listsOf(pre.instance()).forEach(it -> it.addAll(pre.xts()));
    }
    if (record instanceof SlotRecord.Decided end) {
      if (preCommitted.remove(end.instance())) {
        listsOf(end.instance()).forEach(it -> it.removeAll(end.xts()));
      }
      if (end.decision().isCommit()) {
        listsOf(end.instance()).forEach(it -> it.addAll(end.xts()));
      }
    }
  }

  private Stream<List<XtId>> listsOf(InstanceId instance) {
    return participants.getOrDefault(instance, Set.of()).stream()
        .map(chain -> committed.computeIfAbsent(chain, _ -> new ArrayList<>()));
  }

  @Override
  void validated(BlockVerdict verdict) {
    var chain = verdict.chain();
    var node = nodes.get(chain);
    if (verdict instanceof BlockVerdict.Accepted && node != null) {
      accepted.add(verdict.hash());
    }
    if (verdict instanceof BlockVerdict.Broken report) {
      require(
          node != null || leftOverdue.contains(chain),
          () -> on(chain, "is standalone, and breaks " + report));
      report.xts().forEach(xt -> brokenOn(chain).add(xt.xt()));
      brokenPairs.addAll(ChainPair.among(report.participants()));
    }
    if (verdict instanceof BlockVerdict.Finalized) {
      require(
          node != null && blocks.isInChainOf(node.finalized(), blocks.of(verdict.hash())),
          () -> on(chain, "has not finalized " + verdict));
    }
  }

  @Override
  void adopted(ExecutedBlock block) {
    if (!nodes.containsKey(block.chain())) {
      return;
    }
    heads.put(block.chain(), block);
    if (!block.xts().isEmpty()) {
      var held = blocks.xtsUpTo(block);
      var asked = committedOn(block.chain()).stream().filter(held::contains).toList();
      require(held.equals(asked), () -> on(block.chain(), "holds " + held + ", not " + asked));
    }
  }

  @Override
  void ended() {
    nodes.forEach((chain, node) -> {
      var owed = owedBy(chain);
      require(owed.isEmpty(), () -> on(chain, "has neither restored nor broken " + owed));
      require(
          accepted.contains(node.finalized().hash()),
          () -> on(chain, "has finalized " + node.finalized().ref() + ", which is not accepted"));
    });
    require(suspended.containsAll(brokenPairs), () -> "not all are suspended: " + brokenPairs);
  }

  boolean isAnyRestoring() {
    return nodes.keySet().stream().anyMatch(chain -> !owedBy(chain).isEmpty())
        || !suspended.containsAll(brokenPairs);
  }

  private List<XtId> owedBy(ChainId chain) {
    var held = blocks.xtsUpTo(requireNonNull(heads.get(chain)));
    return committedOn(chain).stream()
        .filter(xt -> !held.contains(xt) && !brokenOn(chain).contains(xt))
        .toList();
  }

  boolean isAnyPairBroken(Collection<ChainId> chains) {
    return !Collections.disjoint(brokenPairs, ChainPair.among(chains));
  }

  private List<XtId> committedOn(ChainId chain) {
    return committed.getOrDefault(chain, List.of());
  }

  private Set<XtId> brokenOn(ChainId chain) {
    return broken.computeIfAbsent(chain, _ -> new HashSet<>());
  }
}
