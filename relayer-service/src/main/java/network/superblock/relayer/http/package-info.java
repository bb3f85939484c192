/** Accepts orders and wallets' calls over HTTP, and publishes the relayer's terms. */
package network.superblock.relayer.http;
