/** Stores a node's state in Postgres. */
@NullMarked
package network.superblock.preconfirmation.postgres;

import org.jspecify.annotations.NullMarked;
