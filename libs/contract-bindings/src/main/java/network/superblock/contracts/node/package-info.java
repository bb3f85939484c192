/** Reads contracts and sends transactions at an Ethereum node, for apps, tools and tests. */
package network.superblock.contracts.node;
