/** Deploys contracts, funds accounts and fills the registry before the services start. */
package network.superblock.devnet.setup;
