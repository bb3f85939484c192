package network.superblock.messages.envelope;

import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.messages.Sender;

/** The signing keys of each sender, according to the registry at the slot's L1 block. */
public interface SenderKeys {

  /** Returns a service's signing keys; several during a key rotation or with replicas. */
  Set<Address> keysOf(Sender sender);
}
