/** Identifies, hashes and matches cross-chain messages. See docs/spec/mailbox.md, "The mailbox". */
package network.superblock.protocol.mailbox;
