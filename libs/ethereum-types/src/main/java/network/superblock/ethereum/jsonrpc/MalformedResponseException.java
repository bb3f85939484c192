package network.superblock.ethereum.jsonrpc;

/** The node's response is too large, or does not answer the call. */
public sealed class MalformedResponseException extends RuntimeException
    permits ResponseTooLargeException {

  public MalformedResponseException(String message) {
    super(message);
  }
}
