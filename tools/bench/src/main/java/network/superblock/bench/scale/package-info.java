/** Measures the resource usage of the publisher, Kafka and Postgres with many fake rollups. */
package network.superblock.bench.scale;
