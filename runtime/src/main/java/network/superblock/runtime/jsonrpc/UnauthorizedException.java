package network.superblock.runtime.jsonrpc;

import network.superblock.runtime.lifecycle.UnavailableException;

/** The node refuses our credentials. Retrying does not help until an operator acts. */
public final class UnauthorizedException extends UnavailableException {

  private static final long serialVersionUID = 1;

  UnauthorizedException(String message) {
    super(message);
  }
}
