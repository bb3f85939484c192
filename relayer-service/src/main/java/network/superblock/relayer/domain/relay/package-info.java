/** Takes an authorized request of any kind to the end of its last xT. */
package network.superblock.relayer.domain.relay;
