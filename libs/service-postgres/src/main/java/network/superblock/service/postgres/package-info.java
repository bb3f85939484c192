/** Migrates a service's schema with Flyway and connects to it with R2DBC. */
package network.superblock.service.postgres;
