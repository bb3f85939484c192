package network.superblock.devnet.infrastructure;

import network.superblock.embedded.postgres.PostgresDatabase;

/**
 * The addresses of a network's Kafka and Postgres.
 *
 * @param kafkaOfRollups the sequencers' bootstrap servers, which may add simulated latency
 */
public record StoreAddresses(String kafka, String kafkaOfRollups, PostgresDatabase database) {}
