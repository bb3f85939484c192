/** Sets up the metrics that all services share. */
package network.superblock.service.metrics;
