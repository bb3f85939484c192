package network.superblock.protocol.block;

import java.util.Optional;
import java.util.Set;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.protocol.XtId;

/**
 * The state that one transaction has read and changed. The mailbox's and the coordinator's own
 * state, the L1 attributes and the fee vaults are left out, because every block changes them.
 *
 * @param transaction signed and encoded as in EIP-2718
 * @param xt the xT that the transaction belongs to; empty for a mempool transaction
 */
public record Footprint(
    Bytes transaction, Address sender, Optional<XtId> xt, Set<Key> reads, Set<Key> writes) {

  /** Identifies a storage slot or, if none is given, an account's balance, nonce and code. */
  public record Key(Address account, Optional<Hash32> slot) {}

  public Footprint {
    reads = Set.copyOf(reads);
    writes = Set.copyOf(writes);
  }
}
