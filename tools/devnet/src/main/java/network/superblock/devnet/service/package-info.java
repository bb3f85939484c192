/** Configures the services and runs them in this JVM or as processes. */
package network.superblock.devnet.service;
