package network.superblock.superblock.domain;

import network.superblock.ethereum.Hash32;
import network.superblock.protocol.message.settlement.L1BlockRef;

/** The L1 transaction and block that hold a superblock. */
public record L1Inclusion(Hash32 transaction, L1BlockRef block) {}
