package network.superblock.runtime.jsonrpc;

/** The node's response is too large, or does not answer the call. */
public final class MalformedResponseException extends RuntimeException {

  private static final long serialVersionUID = 1;

  MalformedResponseException(String message) {
    super(message);
  }
}
