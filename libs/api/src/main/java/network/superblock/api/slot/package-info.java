/** The publisher's records: slots, their instances, and the registered rollups. */
package network.superblock.api.slot;
