/** Reports the service's metrics and health. */
package network.superblock.superblock.metrics;
