/** Defines the storage of preconfirmations, transaction lists and equivocation evidence. */
@NullMarked
package network.superblock.preconfirmation.storage;

import org.jspecify.annotations.NullMarked;
