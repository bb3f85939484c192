package network.superblock.clients.execution.engine;

import network.superblock.ethereum.Address;

/**
 * A payment from the beacon chain. A rollup's blocks hold none.
 *
 * @param amount in gwei
 */
public record WithdrawalV1(long index, long validatorIndex, Address address, long amount) {}
