package network.superblock.protocol.message;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;

/** The xTs of an instance that was decided 1, in order, and the rollups that take part in them. */
public record CommittedBundle(List<XtId> ids, SortedSet<ChainId> participants) {

  public CommittedBundle {
    ids = List.copyOf(ids);
    participants = Collections.unmodifiableSortedSet(new TreeSet<>(participants));
  }

  /** Lists the xTs of these bundles in the order of the log. */
  public static List<XtId> idsOf(SortedMap<InstanceId, CommittedBundle> bundles) {
    return bundles.values().stream().flatMap(bundle -> bundle.ids().stream()).toList();
  }
}
