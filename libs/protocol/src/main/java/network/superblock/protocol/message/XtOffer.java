package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;

/**
 * The queue's request that the leader start a planned bundle. See docs/spec/publisher.md, P2.
 *
 * @param earliest the next instance id as far as the queue knows. The offer is valid only in that
 *     id's slot, and only until this or a later instance starts on one of the bundle's rollups. So
 *     a late or duplicate offer has no effect
 */
public record XtOffer(InstanceId earliest, Bundle bundle) implements ProtocolMessage {

  public Slot slot() {
    return earliest.slot();
  }
}
