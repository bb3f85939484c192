/** Defines how a node stores commitments, transaction lists and evidence. */
@NullMarked
package network.superblock.preconfirmation.storage;

import org.jspecify.annotations.NullMarked;
