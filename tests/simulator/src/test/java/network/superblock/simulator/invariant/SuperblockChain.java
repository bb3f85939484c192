package network.superblock.simulator.invariant;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.SlotRecord;
import network.superblock.protocol.message.SlotRecord.Opens;
import network.superblock.protocol.message.SlotRecord.Outcome.Built;
import network.superblock.protocol.message.SlotRecord.RollBackAndStartSlot;
import network.superblock.protocol.message.SlotRecord.SlotClosed;
import network.superblock.protocol.message.settlement.CommittedBundle;
import network.superblock.protocol.superblock.Superblock;

/** Slots increase, and superblocks follow one another without a gap. */
final class SuperblockChain extends Invariant {

  private final List<Hash32> hashes = new ArrayList<>();
  private Slot opened = new Slot(0);

  SuperblockChain(Hash32 genesis) {
    super("superblocks follow one another without a gap");
    hashes.add(genesis);
  }

  @Override
  void recorded(SlotRecord record) {
    if (record instanceof RollBackAndStartSlot start) {
      hashes.subList((int) start.opening().ledger().number().value() + 1, hashes.size()).clear();
    }
    if (record instanceof Opens opens) {
      require(opens.slot().isAfter(opened), () -> opens.slot() + " opens after " + opened);
      opened = opens.slot();
    }
    if (record instanceof SlotClosed(var slot, Built built, var _)) {
      add(slot, built);
    }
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
    hashes.add(built.hash());
  }
}
