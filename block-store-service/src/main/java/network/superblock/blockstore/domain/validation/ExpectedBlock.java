package network.superblock.blockstore.domain.validation;

import static java.util.stream.Collectors.toCollection;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.RollupKind;
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.XtRequest;
import network.superblock.protocol.message.block.ChainHead;

/**
 * What the log demands of a rollup's next block, or next candidate block.
 *
 * @param parent the last accepted block, with all of its mailbox's roots
 * @param bundles what the top must hold, in this order and nothing else: the xTs decided 1 that no
 *     block holds yet; in a candidate block also the one that is voted on
 * @param latest the latest timestamp that the block may have
 * @param committed on an OP rollup, the bundles that are decided 1; otherwise none. Their deadlines
 *     no longer count, because a rewind may put them into a much later block
 */
public record ExpectedBlock(
    ChainId chain,
    ChainHead parent,
    SortedMap<InstanceId, Bundle> bundles,
    Instant latest,
    RollupKind kind,
    SortedSet<InstanceId> committed) {

  public ExpectedBlock {
    bundles = Collections.unmodifiableSortedMap(new TreeMap<>(bundles));
    committed = Collections.unmodifiableSortedSet(new TreeSet<>(committed));
    if (!bundles.values().stream().allMatch(bundle -> bundle.concerns(chain))) {
      throw new IllegalArgumentException("a bundle does not concern chain " + chain);
    }
  }

  /** Makes the demands on a block of a rollup on our own clock. */
  public ExpectedBlock(
      ChainId chain, ChainHead parent, SortedMap<InstanceId, Bundle> bundles, Instant latest) {
    this(chain, parent, bundles, latest, RollupKind.OWN_CLOCK, Collections.emptySortedSet());
  }

  /** Lists the xTs whose binding and deadline the block must respect, in order. */
  public List<XtRequest> boundXts() {
    return bundles.entrySet().stream()
        .filter(each -> !committed.contains(each.getKey()))
        .flatMap(each -> each.getValue().xts().stream())
        .toList();
  }

  /** Lists the xTs of all bundles, in order. */
  public List<XtRequest> xts() {
    return bundles.values().stream().flatMap(bundle -> bundle.xts().stream()).toList();
  }

  /** Lists the other rollups of the xTs. The evidence must prove the mailbox roots for each. */
  public SortedSet<ChainId> peers() {
    return bundles.values().stream()
        .flatMap(bundle -> bundle.chains().stream())
        .filter(other -> !other.equals(chain))
        .collect(toCollection(TreeSet::new));
  }
}
