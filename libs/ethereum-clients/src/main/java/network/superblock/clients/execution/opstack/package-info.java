/** Drives the execution client of an OP Stack rollup, beside its op-node. */
package network.superblock.clients.execution.opstack;
