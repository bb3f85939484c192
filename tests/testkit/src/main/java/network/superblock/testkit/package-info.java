/** Gives tests a shared Kafka and Postgres, an L1, breakable connections and a small disk. */
package network.superblock.testkit;
