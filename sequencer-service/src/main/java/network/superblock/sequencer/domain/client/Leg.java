package network.superblock.sequencer.domain.client;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.XtId;
import network.superblock.protocol.message.XtRequest;

/**
 * One rollup's part of an xT in a two-phase commit instance.
 *
 * @param peers the xT's other rollups
 * @param transactions this rollup's transactions, in order
 */
public record Leg(
    InstanceId instance,
    XtId xt,
    ChainId chain,
    SortedSet<ChainId> peers,
    List<Bytes> transactions) {

  public Leg {
    peers = Collections.unmodifiableSortedSet(new TreeSet<>(peers));
    transactions = List.copyOf(transactions);
    if (peers.contains(chain)) {
      throw new IllegalArgumentException("a chain is not its own peer");
    }
  }

  /**
   * Returns the xT's leg on the rollup {@code chain}.
   *
   * @throws IllegalArgumentException if the xT has no leg there
   */
  public static Leg of(InstanceId instance, ChainId chain, XtRequest xt) {
    var peers = new TreeSet<>(xt.chains());
    peers.remove(chain);
    return new Leg(instance, xt.id(), chain, peers, xt.transactionsOn(chain));
  }
}
