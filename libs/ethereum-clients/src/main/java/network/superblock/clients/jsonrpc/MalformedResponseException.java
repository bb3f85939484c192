package network.superblock.clients.jsonrpc;

/** The node's response is too large, or does not answer the call. */
public final class MalformedResponseException extends RuntimeException {

  MalformedResponseException(String message) {
    super(message);
  }
}
