package network.superblock.protocol.block;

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
import network.superblock.protocol.message.Bundle;
import network.superblock.protocol.message.ChainHead;
import network.superblock.protocol.message.XtRequest;

/**
 * What the log demands of a rollup's next block, or next candidate block.
 *
 * @param parent the last accepted block, with all of its mailbox's roots
 * @param bundles what the top must hold, in this order and nothing else: the xTs decided 1 that no
 *     block holds yet; in a candidate block also the one that is voted on
 * @param latest the latest timestamp that the block may have
 */
public record ExpectedBlock(
    ChainId chain, ChainHead parent, SortedMap<InstanceId, Bundle> bundles, Instant latest) {

  public ExpectedBlock {
    bundles = Collections.unmodifiableSortedMap(new TreeMap<>(bundles));
    if (!bundles.values().stream().allMatch(bundle -> bundle.concerns(chain))) {
      throw new IllegalArgumentException("a bundle does not concern chain " + chain);
    }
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
