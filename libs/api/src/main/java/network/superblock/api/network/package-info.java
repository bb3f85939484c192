/** The API records that list a network's services and report their health. */
package network.superblock.api.network;
