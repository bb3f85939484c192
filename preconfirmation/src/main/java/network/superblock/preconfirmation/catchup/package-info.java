/** Decides, without I/O, how a node fetches what it missed. See preconfirmation section 7. */
@NullMarked
package network.superblock.preconfirmation.catchup;

import org.jspecify.annotations.NullMarked;
