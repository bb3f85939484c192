package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;

/**
 * The queue offers a planned bundle, and the publisher starts it or not. See
 * docs/spec/publisher.md, P2.
 *
 * @param earliest the first instance whose start the queue had not read. The offer is void in any
 *     other slot, and once this instance or a later one has started on one of its rollups. So a
 *     late or repeated offer starts nothing. The leader does not check that it has come this far: a
 *     queue that names a later instance gains only what a second offer would give it
 */
public record XtOffer(InstanceId earliest, Bundle bundle) implements ProtocolMessage {

  public Slot slot() {
    return earliest.slot();
  }
}
