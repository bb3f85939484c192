/** Runs a Postgres server that ends with this JVM. */
package network.superblock.embedded.postgres;
