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
 * The requirements on a rollup's next block or candidate block, derived from the slot log.
 *
 * @param parent the last accepted block, with all of its mailbox roots
 * @param bundles the bundles that the block must start with, in order: those that are committed but
 *     not yet included, and for a candidate block also the one being voted on
 * @param latest the latest timestamp that the block may have
 * @param committed the bundles whose deadlines are not checked. These are an OP rollup's committed
 *     bundles, which a rewind may move to a much later block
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

  /** Creates the requirements that a standalone rollup's next block must meet. */
  public ExpectedBlock(
      ChainId chain, ChainHead parent, SortedMap<InstanceId, Bundle> bundles, Instant latest) {
    this(chain, parent, bundles, latest, RollupKind.STANDALONE, Collections.emptySortedSet());
  }

  /**
   * Lists the block's xTs whose binding and deadline must be checked. An OP rollup's committed xTs
   * are exempt, because a rewind may delay them past their deadline.
   */
  List<XtRequest> boundXts() {
    return bundles.entrySet().stream()
        .filter(each -> !committed.contains(each.getKey()))
        .flatMap(each -> each.getValue().xts().stream())
        .toList();
  }

  /** Lists the xTs that the block must start with, in order. */
  public List<XtRequest> xts() {
    return bundles.values().stream().flatMap(bundle -> bundle.xts().stream()).toList();
  }

  /**
   * Lists the other rollups that take part in the block's xTs. The block must come with storage
   * proofs of its mailbox roots for each of them.
   */
  public SortedSet<ChainId> peers() {
    return bundles.values().stream()
        .flatMap(bundle -> bundle.chains().stream())
        .filter(other -> !other.equals(chain))
        .collect(toCollection(TreeSet::new));
  }
}
