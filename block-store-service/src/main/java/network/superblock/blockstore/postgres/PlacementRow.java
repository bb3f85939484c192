package network.superblock.blockstore.postgres;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.blockstore.domain.BundleProgress;
import network.superblock.blockstore.domain.Placement;
import network.superblock.ethereum.BlockNumber;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.BlockVerdict;
import network.superblock.protocol.message.BlockVerdict.CheckedBy;
import network.superblock.protocol.message.SlotRecord.StartSc;
import network.superblock.protocol.message.block.ChainHead;
import network.superblock.protocol.message.block.PairChanges;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.Table;

/**
 * A row of the table {@code placement}, which holds the data needed to undo a block in a reorg. It
 * reuses the protobuf format of verdicts to serialize that data.
 */
@Table("placement")
record PlacementRow(
    ChainId chainId,
    BlockNumber number,
    int position,
    int xts,
    @Nullable StartSc start,
    BlockVerdict verdict) {

  static List<PlacementRow> of(Placement placement) {
    var chain = placement.chain();
    var block = placement.block();
    var head = new ChainHead(block.number(), block.hash(), Instant.EPOCH, placement.before());
    var resets = new PairChanges(placement.reset(), new TreeSet<>());
    var rows = new ArrayList<PlacementRow>();
    rows.add(
        new PlacementRow(
            chain,
            block.number(),
            0,
            0,
            null,
            new BlockVerdict.Accepted(
                chain, head, Hash32.ZERO, List.of(), CheckedBy.EVIDENCE, 0, resets)));
    placement
        .xts()
        .forEach((instance, xts) -> {
          var messages =
              new BlockVerdict.CandidateAccepted(
                  chain,
                  instance,
                  new VoteNumber(1),
                  block.hash(),
                  xts.digests(),
                  CheckedBy.EVIDENCE);
          rows.add(
              new PlacementRow(
                  chain,
                  block.number(),
                  rows.size(),
                  xts.bundle().size(),
                  new StartSc(instance, xts.bundle()),
                  messages));
        });
    return rows;
  }

  /** Rebuilds a block's undo data for reorgs from its rows, which must be sorted by position. */
  static Placement placement(List<PlacementRow> rows) {
    var block = (BlockVerdict.Accepted) rows.getFirst().verdict;
    var xts = new TreeMap<InstanceId, BundleProgress.Lost>();
    for (var row : rows.subList(1, rows.size())) {
      var start = Objects.requireNonNull(row.start);
      var digests = ((BlockVerdict.CandidateAccepted) row.verdict).digests();
      xts.put(start.instance(), new BundleProgress.Lost(start.bundle(), digests, block.hash()));
    }
    return new Placement(
        block.chain(), block.head().ref(), block.head().mailbox(), xts, block.pairs().reset());
  }
}
