package network.superblock.protocol.mailbox;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/**
 * A rollup's mailbox as it is proven under a block's state root.
 *
 * @param pairs the roots towards other rollups: all of them, or only the changed ones, as each user
 *     of this type documents
 */
public record MailboxRoots(SortedMap<ChainId, PairRoots> pairs) {

  public static final MailboxRoots EMPTY = new MailboxRoots(Collections.emptySortedMap());

  public MailboxRoots {
    pairs = Collections.unmodifiableSortedMap(new TreeMap<>(pairs));
  }

  /** The roots towards {@code peer}; zero roots where no message was ever exchanged. */
  public PairRoots towards(ChainId peer) {
    return pairs.getOrDefault(peer, PairRoots.NONE);
  }

  /** Returns these roots, overwritten by those that a later block changed. */
  public MailboxRoots updatedBy(MailboxRoots changed) {
    if (changed.pairs.isEmpty()) {
      return this;
    }
    var merged = new TreeMap<>(pairs);
    merged.putAll(changed.pairs);
    return new MailboxRoots(merged);
  }
}
