package network.superblock.simulator.store;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.superblock.blockstore.domain.ChainState;
import network.superblock.blockstore.domain.Placement;
import network.superblock.blockstore.domain.RewindHistory;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.block.BlockRef;
import network.superblock.protocol.mailbox.MailboxRoots;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.RewindReport;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.simulator.ethereum.Blocks;

/** Holds what the store's database knows about one rollup for the case of a rewind. */
final class StoredRewinds {

  private final Blocks blocks;
  private final TreeMap<BlockNumber, Placement> placements = new TreeMap<>();
  private final Set<Hash32> dropped = new HashSet<>();
  private final TreeMap<BlockNumber, Hash32> accepted = new TreeMap<>();

  StoredRewinds(Blocks blocks) {
    this.blocks = blocks;
  }

  void keep(Placement placement) {
    placements.put(placement.block().number(), placement);
  }

  void note(BlockVerdict verdict) {
    if (verdict instanceof BlockVerdict.Accepted block) {
      accepted.put(block.head().number(), block.hash());
      dropped.remove(block.hash());
    }
    if (verdict instanceof BlockVerdict.Rewound rewound) {
      var above = accepted.tailMap(rewound.head().number(), false);
      dropped.addAll(above.values());
      above.clear();
      placements.tailMap(rewound.head().number(), false).clear();
    }
    if (verdict instanceof BlockVerdict.Finalized finalized) {
      placements.headMap(finalized.block().number(), true).clear();
    }
  }

  boolean isAccepted(BlockRef block) {
    return block.hash().equals(accepted.get(block.number()));
  }

  RewindHistory historyFor(ChainState state, RewindReport report) {
    var base = RewindHistory.Query.of(state, report).base();
    return new RewindHistory(
        dropped.contains(report.dropped()),
        Optional.ofNullable(accepted.get(base.next()))
            .map(hash -> blocks.parentOf(blocks.of(hash)))
            .map(it -> new ChainHead(it.number(), it.hash(), it.timestamp(), MailboxRoots.EMPTY))
            .map(it -> isAccepted(it.ref()) ? it.with(SimulatedBlockCheck.SIGNED) : it),
        List.copyOf(placements.tailMap(base, false).values()),
        true);
  }
}
