/** Measures Kafka alone, as a baseline for the other benchmarks. */
package network.superblock.bench.kafka;
