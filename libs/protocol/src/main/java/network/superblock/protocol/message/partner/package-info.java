/** The call with which a sequencer asks its partner. See docs/spec/termination.md. */
package network.superblock.protocol.message.partner;
