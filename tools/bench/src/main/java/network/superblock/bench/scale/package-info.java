/** Measures what the publisher's services, Kafka and Postgres need for many scripted rollups. */
package network.superblock.bench.scale;
