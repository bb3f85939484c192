/** Elects the publisher's leader. See docs/spec/log.md, "Leadership and the log". */
package network.superblock.slot.domain.leadership;
