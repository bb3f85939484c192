package network.superblock.protocol.message;

import network.superblock.protocol.InstanceId;
import network.superblock.protocol.Slot;

/**
 * The queue's request that the leader start a planned bundle. See docs/spec/publisher.md, P2.
 *
 * @param earliest the instance id that the queue expects the leader to assign next. The offer
 *     expires when that id's slot ends, or when an instance with this id or a later one starts on
 *     one of the bundle's rollups. This makes late and duplicate offers harmless
 */
public record XtOffer(InstanceId earliest, Bundle bundle) implements ProtocolMessage {

  public Slot slot() {
    return earliest.slot();
  }
}
