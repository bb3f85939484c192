/** A gateway's records: peers and preconfirmations. */
package network.superblock.api.gateway;
