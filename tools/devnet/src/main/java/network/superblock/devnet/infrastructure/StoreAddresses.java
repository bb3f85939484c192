package network.superblock.devnet.infrastructure;

import network.superblock.embedded.postgres.PostgresDatabase;

/**
 * Says where a network's services find Kafka and Postgres.
 *
 * @param kafkaOfRollups the bootstrap servers for the sequencers, which may be far away
 */
public record StoreAddresses(String kafka, String kafkaOfRollups, PostgresDatabase database) {}
