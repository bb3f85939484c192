package network.superblock.ethereum.jsonrpc;

/** The node's response is too large, or does not answer the call. */
public final class MalformedResponseException extends RuntimeException {

  public MalformedResponseException(String message) {
    super(message);
  }
}
