/** Decides, without I/O, how a gossip node fetches missed preconfirmations from its peers. */
@NullMarked
package network.superblock.preconfirmation.catchup;

import org.jspecify.annotations.NullMarked;
