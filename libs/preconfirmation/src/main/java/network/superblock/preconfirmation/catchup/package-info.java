/** Decides, without I/O, how a node fetches what it missed. */
@NullMarked
package network.superblock.preconfirmation.catchup;

import org.jspecify.annotations.NullMarked;
