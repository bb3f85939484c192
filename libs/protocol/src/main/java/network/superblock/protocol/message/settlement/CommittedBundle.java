package network.superblock.protocol.message.settlement;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;

/**
 * The ordered xTs of a committed bundle, and its participating rollups.
 *
 * @param broken the xTs that committed, but that one of the rollups will never execute. They never
 *     enter a superblock, but are tracked until the other rollups have included them
 */
public record CommittedBundle(
    List<XtId> ids, SortedSet<ChainId> participants, SortedSet<XtId> broken) {

  public CommittedBundle {
    ids = List.copyOf(ids);
    participants = Collections.unmodifiableSortedSet(new TreeSet<>(participants));
    broken = Collections.unmodifiableSortedSet(new TreeSet<>(broken));
  }

  /** Creates a committed bundle whose xTs are all expected to execute on all its rollups. */
  public CommittedBundle(List<XtId> ids, SortedSet<ChainId> participants) {
    this(ids, participants, Collections.emptySortedSet());
  }

  /** Returns the bundle minus the xTs that a rollup will never execute; empty if no xT is left. */
  public Optional<CommittedBundle> unbroken() {
    var rest = ids.stream().filter(id -> !broken.contains(id)).toList();
    return rest.isEmpty() ? Optional.empty() : Optional.of(new CommittedBundle(rest, participants));
  }

  /** Lists the xTs of the given bundles in commit order. */
  public static List<XtId> idsOf(SortedMap<InstanceId, CommittedBundle> bundles) {
    return bundles.values().stream().flatMap(bundle -> bundle.ids().stream()).toList();
  }
}
