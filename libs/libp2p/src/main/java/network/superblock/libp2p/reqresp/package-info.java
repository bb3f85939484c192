/** Sends each request and its response on a new stream, as length-prefixed frames. */
@NullMarked
package network.superblock.libp2p.reqresp;

import org.jspecify.annotations.NullMarked;
