package network.superblock.ethereum.jsonrpc;

/** The node's response is too large, is malformed, or does not match the request. */
public sealed class MalformedResponseException extends RuntimeException
    permits ResponseTooLargeException {

  public MalformedResponseException(String message) {
    super(message);
  }
}
