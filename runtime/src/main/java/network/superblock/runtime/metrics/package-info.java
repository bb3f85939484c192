/** Sets up the metrics that all services share. */
package network.superblock.runtime.metrics;
