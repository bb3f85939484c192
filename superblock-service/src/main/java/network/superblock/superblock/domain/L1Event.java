package network.superblock.superblock.domain;

import network.superblock.protocol.superblock.SettlementLog;

/** A settlement contract event, with its L1 transaction and block. */
public record L1Event(SettlementLog log, L1Inclusion where) {

  boolean isIn(long lastBlock) {
    return where.block().number() <= lastBlock;
  }
}
