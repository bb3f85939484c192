/** Deploys and calls the contracts on L1 and on the rollups, and decodes their results. */
package network.superblock.contracts;
