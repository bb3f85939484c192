/** Takes orders and wallets' calls over HTTP, and tells the relayer's terms. */
package network.superblock.relayer.http;
