/** Records the publisher's metrics. */
package network.superblock.slot.metrics;
