package network.superblock.protocol.mailbox;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/**
 * Hashes of the mailbox messages that one rollup sent and received in a bundle.
 *
 * @param byPeer for each other rollup, one digest per xT, in bundle order. Empty digests at the end
 *     of a list are removed, so that the representation is canonical
 */
public record Digests(SortedMap<ChainId, List<MailboxDigest>> byPeer) {

  public static final Digests NONE = new Digests(Collections.emptySortedMap());

  public Digests {
    var trimmed = new TreeMap<ChainId, List<MailboxDigest>>();
    byPeer.forEach((peer, digests) -> {
      var used = digests.reversed().stream().dropWhile(MailboxDigest.NONE::equals).toList();
      if (!used.isEmpty()) {
        trimmed.put(peer, used.reversed());
      }
    });
    byPeer = Collections.unmodifiableSortedMap(trimmed);
  }

  /** Hashes the mailbox reads and writes of a bundle, per xT and peer rollup. */
  public static Digests of(List<List<MailboxAccess>> xts) {
    var byPeer = new TreeMap<ChainId, List<MailboxDigest>>();
    for (var position = 0; position < xts.size(); position++) {
      for (var access : xts.get(position)) {
        var digests =
            byPeer.computeIfAbsent(
                access.peer(),
                _ -> new ArrayList<>(Collections.nCopies(xts.size(), MailboxDigest.NONE)));
        digests.set(position, digests.get(position).with(access));
      }
    }
    return new Digests(byPeer);
  }

  /** Returns the digest of the messages that one xT of the bundle exchanged with a peer rollup. */
  public MailboxDigest towards(ChainId peer, int position) {
    var digests = byPeer.getOrDefault(peer, List.of());
    return position < digests.size() ? digests.get(position) : MailboxDigest.NONE;
  }

  /** Returns the message digests of only the xTs at the given positions in the bundle. */
  public Digests at(List<Integer> positions) {
    var kept = new TreeMap<>(byPeer);
    kept.replaceAll(
        (peer, _) -> positions.stream().map(position -> towards(peer, position)).toList());
    return new Digests(kept);
  }
}
