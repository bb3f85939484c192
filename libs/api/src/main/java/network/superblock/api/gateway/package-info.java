/** The p2p-gateway's REST API records: peers and preconfirmations. */
package network.superblock.api.gateway;
