package network.superblock.clients.execution;

import network.superblock.ethereum.transaction.L1Fees;
import network.superblock.ethereum.transaction.Wei;

/**
 * A block's fee parameters, and the gas used before its first signed transaction.
 *
 * @param baseFee per gas (EIP-1559)
 * @param gasUsed by the deposits
 */
public record BlockStart(Wei baseFee, long gasUsed, L1Fees l1Fees) {}
