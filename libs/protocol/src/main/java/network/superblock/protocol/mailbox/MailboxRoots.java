package network.superblock.protocol.mailbox;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.abi.AbiWord;
import network.superblock.ethereum.hash.Keccak256;

/**
 * A rollup's mailbox roots at a block: running hashes of its messages with each other rollup.
 *
 * @param pairs the roots by peer rollup; some records carry only those that changed
 */
public record MailboxRoots(SortedMap<ChainId, PairRoots> pairs) {

  public static final MailboxRoots EMPTY = new MailboxRoots(Collections.emptySortedMap());

  public MailboxRoots {
    pairs = Collections.unmodifiableSortedMap(new TreeMap<>(pairs));
  }

  /** Returns the inbox and outbox roots for {@code peer}; zero if nothing was exchanged. */
  public PairRoots towards(ChainId peer) {
    return pairs.getOrDefault(peer, PairRoots.NONE);
  }

  /**
   * Returns the hash of the mailbox roots, which a sequencer signs with each block: Keccak-256 over
   * each peer's chain id, inbox root and outbox root as 32-byte words, by ascending chain id. Omits
   * peers whose roots are both zero.
   */
  public Hash32 hash() {
    var hasher = new Keccak256();
    pairs.forEach((peer, roots) -> {
      if (!roots.equals(PairRoots.NONE)) {
        hasher
            .update(AbiWord.of(peer).bytes())
            .update(roots.inbox().bytes())
            .update(roots.outbox().bytes());
      }
    });
    return Hash32.of(hasher.digest());
  }

  /** Returns a copy of these mailbox roots, updated with those that a later block changed. */
  public MailboxRoots updatedBy(MailboxRoots changed) {
    if (changed.pairs.isEmpty()) {
      return this;
    }
    var merged = new TreeMap<>(pairs);
    merged.putAll(changed.pairs);
    return new MailboxRoots(merged);
  }

  /**
   * Returns one hash per peer rollup, which the peer computes identically if their mailboxes agree.
   * It is the Keccak-256 of the outbox and inbox roots as seen by the rollup with the lower chain
   * id.
   *
   * @param own the rollup whose roots these are
   */
  public SortedMap<ChainId, Hash32> exchanges(ChainId own) {
    var exchanges = new TreeMap<ChainId, Hash32>();
    pairs.forEach((peer, roots) -> {
      var lower = own.compareTo(peer) < 0 ? roots : roots.mirrored();
      exchanges.put(peer, Keccak256.hash(lower.outbox().bytes().concat(lower.inbox().bytes())));
    });
    return exchanges;
  }
}
