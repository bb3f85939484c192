/**
 * Follows the chain that op-node chooses, and answers its getPayload. See docs/protocol.md, "OP
 * Stack rollups".
 */
package network.superblock.protocol.sequencer.opstack;
