/** The block store's REST API types, for blocks and for its copy of the Kafka slot topic. */
package network.superblock.api.block;
