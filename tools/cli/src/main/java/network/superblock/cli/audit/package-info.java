/** Reads L1 and the rollups' nodes for an audit, and serves its metrics. */
package network.superblock.cli.audit;
