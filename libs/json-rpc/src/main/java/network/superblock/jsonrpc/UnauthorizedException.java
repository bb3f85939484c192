package network.superblock.jsonrpc;

import java.io.IOException;

/** The node refuses our credentials. Retrying does not help until an operator acts. */
public final class UnauthorizedException extends IOException {

  UnauthorizedException(String message) {
    super(message);
  }
}
