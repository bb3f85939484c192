/** Takes signed orders, and builds the xTs of signed and on-chain orders. */
package network.superblock.relayer.orders;
