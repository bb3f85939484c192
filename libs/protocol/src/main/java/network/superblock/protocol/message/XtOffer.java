package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;

/**
 * The queue's request that the leader start a planned bundle. See docs/spec/publisher.md, P2.
 *
 * @param earliest the next instance id as far as the queue knows. The offer is void in any other
 *     slot, and once this or a later instance has started on one of its rollups, so a late or
 *     duplicate offer has no effect. The leader does not reject an id in the future, because the
 *     queue could achieve the same by offering the bundle again
 */
public record XtOffer(InstanceId earliest, Bundle bundle) implements ProtocolMessage {

  public Slot slot() {
    return earliest.slot();
  }
}
