/** Stores the gateway's preconfirmations, Kafka offsets and known record ids in Postgres. */
@NullMarked
package network.superblock.gateway.postgres;

import org.jspecify.annotations.NullMarked;
