/**
 * Defines the shared value types, such as chain ids, slots, hashes and xT ids.
 *
 * <p>The subpackages make the protocol's decisions. They have no clock, thread or I/O, so the same
 * inputs always give the same effects, and the simulator runs the same classes as the services.
 */
package network.superblock.protocol;
