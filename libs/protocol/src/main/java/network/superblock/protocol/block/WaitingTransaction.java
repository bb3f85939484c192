package network.superblock.protocol.block;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/**
 * A transaction that stays in the mempool because it could change the result of an xT in doubt.
 *
 * @param account the contract or sender that it shares with the xT
 */
public record WaitingTransaction(Hash32 hash, Address account) {}
