/** Defines the JSON-RPC call that asks a sequencer to simulate one leg of an xT. */
package network.superblock.service.simulation;
