/** Records one trace for each xT across all services. */
package network.superblock.runtime.tracing;
