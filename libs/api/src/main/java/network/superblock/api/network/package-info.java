/** The records that list a network's services and tell their health. */
package network.superblock.api.network;
