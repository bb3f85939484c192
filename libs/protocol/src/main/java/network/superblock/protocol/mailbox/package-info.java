/** Identifies, hashes and matches cross-chain messages. See docs/protocol.md, "The mailbox". */
package network.superblock.protocol.mailbox;
