package network.superblock.protocol.sequencer.voting;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.message.DoneReport;

/**
 * The reports on revised messages in one instance. See docs/protocol.md, "Revised messages".
 *
 * @param sent for each peer, how many of its revisions this rollup is done with
 * @param received for each peer, how many of this rollup's revisions it is done with
 */
public record DoneReports(SortedMap<ChainId, Integer> sent, SortedMap<ChainId, Integer> received) {

  static final DoneReports NONE =
      new DoneReports(Collections.emptySortedMap(), Collections.emptySortedMap());

  DoneReports sending(DoneReport report) {
    return new DoneReports(atLeast(sent, report.destination(), report.revisions()), received);
  }

  DoneReports receiving(DoneReport report) {
    return new DoneReports(sent, atLeast(received, report.source(), report.revisions()));
  }

  /** Reports may come late or twice, and their numbers only grow. */
  private static SortedMap<ChainId, Integer> atLeast(
      SortedMap<ChainId, Integer> known, ChainId peer, int revisions) {
    var next = new TreeMap<>(known);
    next.merge(peer, revisions, Math::max);
    return next;
  }
}
