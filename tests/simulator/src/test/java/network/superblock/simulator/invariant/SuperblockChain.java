package network.superblock.simulator.invariant;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.superblock.Superblock;

/**
 * Slots increase, superblocks follow one another without a gap, and no two valid ones list the same
 * xT. A faulty superblock is taken back together with all that follow it.
 */
final class SuperblockChain extends Invariant {

  private final List<Hash32> hashes = new ArrayList<>();
  private final Map<XtId, Slot> listedIn = new HashMap<>();
  private final Set<SlotClosed> faulty = new HashSet<>();
  private Slot opened = new Slot(0);
  private boolean isFaulty;

  SuperblockChain(Hash32 genesis) {
    super("superblocks follow one another without a gap");
    hashes.add(genesis);
  }

  void expectFaulty(SlotClosed record) {
    faulty.add(record);
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof RollBackAndStartSlot start) {
      var ledger = start.opening().ledger();
      hashes.subList((int) ledger.number().value() + 1, hashes.size()).clear();
      listedIn.values().removeIf(slot -> slot.isAfter(ledger.built()));
      isFaulty = false;
    }
    if (record instanceof Opens opens) {
      require(opens.slot().isAfter(opened), () -> opens.slot() + " opens after " + opened);
      opened = opens.slot();
    }
    if (record instanceof SlotClosed closed && closed.outcome() instanceof Built built) {
      isFaulty |= faulty.contains(closed);
      if (!isFaulty) {
        add(closed.slot(), built);
      }
    }
  }

  @Override
  void ended() {
    require(!isFaulty, () -> "a faulty superblock was never rebuilt");
  }

  private void add(Slot slot, Built built) {
    require(
        built.number().value() == hashes.size() && built.parentHash().equals(hashes.getLast()),
        () -> "superblock " + built.number() + " follows " + (hashes.size() - 1));
    var blocks = new TreeMap<ChainId, BlockRef>();
    built.heads().forEach((chain, head) -> blocks.put(chain, head.ref()));
    var xts = CommittedBundle.idsOf(built.xts());
    var superblock = new Superblock(built.number(), slot, built.parentHash(), blocks, xts);
    require(
        superblock.hash().equals(built.hash()),
        () -> built.number() + " does not hash to its hash");
    for (var xt : xts) {
      require(
          listedIn.put(xt, slot) == null, () -> built.number() + " lists " + xt + " a second time");
    }
    hashes.add(built.hash());
  }
}
