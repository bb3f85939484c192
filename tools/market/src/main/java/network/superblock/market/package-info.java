/**
 * The workload by which tests and benchmarks judge a network. It knows only the public API and the
 * rollups' own JSON-RPC. See docs/performance.md, "The market".
 */
package network.superblock.market;
