/**
 * The workload with which tests and benchmarks evaluate a network. It uses only the public API and
 * the rollups' own JSON-RPC. See docs/performance.md, "The market".
 */
package network.superblock.market;
