package network.superblock.market;

import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;

/**
 * A call of the bridge on rollup A, and what it must pay. It does not depend on how it is signed.
 *
 * @param chain the rollup on which {@code receiver} must get at least {@code minimum} of {@code
 *     token}
 */
record Intent(Bytes input, Address receiver, ChainId chain, Address token, long minimum) {}
