package network.superblock.clients.execution;

import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;

/**
 * The prices of a block, and the gas that is gone before its first signed transaction.
 *
 * @param baseFee for each gas (EIP-1559)
 * @param gasUsed by the deposits
 */
public record BlockStart(Wei baseFee, long gasUsed, L1Fees l1Fees) {}
