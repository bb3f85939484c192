package network.superblock.clients.jsonrpc;

import network.superblock.service.lifecycle.UnavailableException;

/** The node refuses our credentials. Retrying does not help until an operator acts. */
public final class UnauthorizedException extends UnavailableException {

  UnauthorizedException(String message) {
    super(message);
  }
}
