package network.superblock.api.xt;

import network.superblock.ethereum.ChainId;

/**
 * The position of a transaction in an xT.
 *
 * @param index its position in the rollup's leg, from 0
 */
public record TransactionPosition(ChainId chainId, int index) {}
