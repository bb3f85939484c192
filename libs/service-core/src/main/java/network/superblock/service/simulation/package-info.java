/** Defines the JSON-RPC calls that the queue makes to a sequencer. */
package network.superblock.service.simulation;
