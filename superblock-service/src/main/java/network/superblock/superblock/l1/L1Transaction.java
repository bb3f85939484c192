package network.superblock.superblock.l1;

import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;

/**
 * An L1 transaction ready to send.
 *
 * @param raw as {@code eth_sendRawTransaction} takes it
 */
public record L1Transaction(Hash32 hash, Bytes raw) {}
