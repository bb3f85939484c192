/** The REST API records of slot-service: slots, their instances, and the registered rollups. */
package network.superblock.api.slot;
