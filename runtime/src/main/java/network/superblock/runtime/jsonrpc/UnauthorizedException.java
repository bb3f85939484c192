package network.superblock.runtime.jsonrpc;

import network.superblock.runtime.lifecycle.UnavailableException;

/** The node refuses our credentials. Retrying does not help until an operator acts. */
public final class UnauthorizedException extends UnavailableException {

  UnauthorizedException(String message) {
    super(message);
  }
}
