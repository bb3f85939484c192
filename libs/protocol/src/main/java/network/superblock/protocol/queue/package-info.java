/**
 * Defines what the queue shares with its clients: callers, accounts, request limits and status
 * names.
 */
package network.superblock.protocol.queue;
