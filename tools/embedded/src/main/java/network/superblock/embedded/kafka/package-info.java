/** Runs a Kafka broker in this JVM. Only this package uses Kafka's server classes. */
package network.superblock.embedded.kafka;
