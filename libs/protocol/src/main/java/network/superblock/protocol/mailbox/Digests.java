package network.superblock.protocol.mailbox;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;

/**
 * The messages of a bundle, as one participant has sent and consumed them.
 *
 * @param byPeer for each other participant one digest for each xT, in the bundle's order. Empty
 *     digests at the end are left out, so that equal messages give equal values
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

  /** Folds the mailbox accesses of each xT of a bundle. */
  public static Digests of(List<List<MailboxAccess>> xts) {
    var byPeer = new TreeMap<ChainId, List<MailboxDigest>>();
    for (var place = 0; place < xts.size(); place++) {
      for (var access : xts.get(place)) {
        var digests =
            byPeer.computeIfAbsent(
                access.peer(),
                _ -> new ArrayList<>(Collections.nCopies(xts.size(), MailboxDigest.NONE)));
        digests.set(place, digests.get(place).with(access));
      }
    }
    return new Digests(byPeer);
  }

  /** Returns the digest towards {@code peer} of the xT at this place in the bundle, 0 first. */
  public MailboxDigest towards(ChainId peer, int place) {
    var digests = byPeer.getOrDefault(peer, List.of());
    return place < digests.size() ? digests.get(place) : MailboxDigest.NONE;
  }

  /** Returns the digests of a bundle that keeps only the xTs at these places. */
  public Digests at(List<Integer> places) {
    var kept = new TreeMap<>(byPeer);
    kept.replaceAll((peer, _) -> places.stream().map(place -> towards(peer, place)).toList());
    return new Digests(kept);
  }
}
