package network.superblock.ethereum.jsonrpc;

/** The node's response has more bytes than the caller allows, so it was not read. */
public final class ResponseTooLargeException extends MalformedResponseException {

  public ResponseTooLargeException(String message) {
    super(message);
  }
}
