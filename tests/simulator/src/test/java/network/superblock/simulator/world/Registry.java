package network.superblock.simulator.world;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.Slot;
import network.superblock.protocol.message.settlement.L1BlockRef;
import network.superblock.slot.domain.ActiveRollupSource;
import network.superblock.slot.domain.ActiveRollups;

/** The rollups on L1: which take part, and from which block the network follows them. */
final class Registry implements ActiveRollupSource {

  private final SortedMap<ChainId, BlockRef> registered = new TreeMap<>();

  /** The rollup takes part from the next slot on. */
  void register(ChainId chain, BlockRef anchor) {
    registered.put(chain, anchor);
  }

  /** The rollup takes no part any more. */
  void remove(ChainId chain) {
    registered.remove(chain);
  }

  @Override
  public Optional<ActiveRollups> activeIn(Slot slot) {
    return Optional.of(new ActiveRollups(new L1BlockRef(slot.value(), Hash32.ZERO), registered));
  }
}
