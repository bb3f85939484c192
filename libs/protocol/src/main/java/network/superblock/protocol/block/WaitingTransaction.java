package network.superblock.protocol.block;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Hash32;

/**
 * A transaction that stays in the mempool because it could change the result of an undecided xT.
 *
 * @param account an account that both the transaction and the xT access
 */
public record WaitingTransaction(Hash32 hash, Address account) {}
