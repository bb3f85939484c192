package network.superblock.simulator.invariant;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.settlement.ChainPair;
import network.superblock.protocol.message.settlement.RollupLedger.Membership;
import network.superblock.simulator.ethereum.Blocks;
import network.superblock.simulator.ethereum.ExecutedBlock;

/**
 * Every superblock is a consistent cut: what one of its blocks or their ancestors hold of an xT,
 * the others hold as well, and what one rollup wrote the other has read. So no token is minted that
 * was not burned. Settled heads never go back but by a settlement rollback or a rewind. A suspended
 * pair does not count.
 */
final class ConsistentCut extends Invariant {

  private final Blocks blocks;
  private final Set<ChainId> opStack;
  private final Set<ChainPair> suspended = new HashSet<>();
  private final Map<XtId, Set<ChainId>> participants = new HashMap<>();
  private final SortedMap<ChainId, ExecutedBlock> settled = new TreeMap<>();

  private final Set<ChainId> retired = new HashSet<>();
  private boolean isInventionExpected;

  ConsistentCut(Blocks blocks, Set<ChainId> opStack) {
    super("every superblock is a consistent cut");
    this.blocks = blocks;
    this.opStack = opStack;
  }

  /** Nobody checks a rollup that lies: tokens may be minted that were not burned. */
  void expectInvention() {
    isInventionExpected = true;
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof StartSc start) {
      for (var xt : start.bundle().ids()) {
        participants.put(xt, start.bundle().chains());
      }
    }
    if (record instanceof RollBackAndStartSlot start) {
      rollBack(start);
    }
    if (record instanceof Opens opens) {
      requireLedger(opens);
    }
    if (record instanceof SlotClosed closed && closed.outcome() instanceof Built built) {
      settle(built);
    }
  }

  @Override
  void validated(BlockVerdict verdict) {
    if (verdict instanceof BlockVerdict.Broken) {
      expectInvention();
    }
  }

  private void rollBack(RollBackAndStartSlot start) {
    start
        .opening()
        .ledger()
        .rollups()
        .forEach((chain, rollup) -> {
          if (rollup.membership() == Membership.RETIRED) {
            retire(chain);
          } else {
            settled.put(chain, blocks.of(rollup.settled().hash()));
          }
        });
    requireCut("the rollback to " + start.opening().ledger().number());
  }

  /** What the others shared with it counts no more: they settle without it. */
  private void retire(ChainId chain) {
    retired.add(chain);
    settled.remove(chain);
    isInventionExpected = true;
  }

  private void requireLedger(Opens opens) {
    opens
        .opening()
        .ledger()
        .rollups()
        .forEach((chain, rollup) -> {
          if (retired.contains(chain)) {
            return;
          }
          var next = blocks.of(rollup.settled().hash());
          // A rollup that returns may go on from a new anchor.
          var head =
              settled.merge(
                  chain,
                  next,
                  (before, now) ->
                      now.ref().equals(rollup.anchor()) && blocks.isInChainOf(now, before)
                          ? now
                          : before);
          require(
              head.hash().equals(rollup.settled().hash()),
              () -> on(chain, "is settled at " + head.number() + ", not " + rollup.settled()));
        });
  }

  private void settle(Built built) {
    suspended.addAll(built.suspended());
    isInventionExpected |= !built.suspended().isEmpty();
    built
        .heads()
        .forEach((chain, head) -> {
          var next = blocks.of(head.hash());
          var before = settled.put(chain, next);
          require(
              before == null || opStack.contains(chain) || blocks.isInChainOf(next, before),
              () -> on(chain, "the settled head leaves its chain for " + head));
          for (var peer : settled.keySet()) {
            require(
                isSuspended(chain, peer)
                    || next.after().mailbox().towards(peer).equals(head.mailbox().towards(peer)),
                () -> on(chain, "settles with other mailbox roots: " + head));
          }
        });
    requireCut("superblock " + built.number());
  }

  private void requireCut(String where) {
    var held = new TreeMap<ChainId, Set<XtId>>();
    settled.forEach((chain, head) -> held.put(chain, new HashSet<>(blocks.xtsUpTo(head))));
    held.forEach((chain, xts) -> {
      for (var xt : xts) {
        for (var peer : participants.getOrDefault(xt, Set.of())) {
          require(
              retired.contains(peer)
                  || isSuspended(chain, peer)
                  || held.getOrDefault(peer, Set.of()).contains(xt),
              () -> where + " holds " + xt + " on " + chain + " and not on " + peer);
        }
      }
    });
    settled.forEach((chain, head) ->
        settled.forEach((peer, other) ->
            require(
                isSuspended(chain, peer)
                    || head.after()
                        .mailbox()
                        .towards(peer)
                        .mirrors(other.after().mailbox().towards(chain)),
                () -> where + ": the mailboxes of " + chain + " and " + peer + " differ")));
    var minted = settled.values().stream().mapToLong(head -> head.after().minted()).sum();
    require(
        minted == 0 || isInventionExpected,
        () -> where + ": " + minted + " tokens were minted and never burned");
  }

  private boolean isSuspended(ChainId one, ChainId other) {
    return !one.equals(other) && suspended.contains(ChainPair.of(one, other));
  }
}
