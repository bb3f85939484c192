package network.superblock.superblock.domain;

import network.superblock.protocol.superblock.SettlementLog;

/** An event of the settlement contract and its place on L1. */
public record L1Event(SettlementLog log, L1Inclusion where) {

  boolean isIn(long lastBlock) {
    return where.block().number() <= lastBlock;
  }
}
