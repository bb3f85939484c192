/** Defines the interface to an execution client. See docs/protocol.md, "Execution clients". */
package network.superblock.clients.execution;
