package network.superblock.messages.envelope;

import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.messages.Sender;

/** Which keys may sign as a sender, as the registry says at the slot's named L1 block. */
public interface SenderKeys {

  /** Returns the sender's keys. It has several during a rotation or with replicas. */
  Set<Address> keysOf(Sender sender);
}
