/** Stores the gateway's Kafka offsets and the records that it has seen there. */
@NullMarked
package network.superblock.gateway.postgres;

import org.jspecify.annotations.NullMarked;
