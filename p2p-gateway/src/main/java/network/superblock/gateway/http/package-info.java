/** Serves the gateway's REST API and event stream. */
@NullMarked
package network.superblock.gateway.http;

import org.jspecify.annotations.NullMarked;
