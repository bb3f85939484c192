/** Records as a reader receives them, and its place in the topics. */
package network.superblock.messages.log;
