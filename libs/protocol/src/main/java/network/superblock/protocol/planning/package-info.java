/**
 * Defines the simulation requests and results that the queue exchanges with the rollups. See
 * docs/spec/queue.md, "Plans".
 */
package network.superblock.protocol.planning;
