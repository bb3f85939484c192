/** Records one trace for each xT across all services. */
package network.superblock.service.tracing;
