package network.superblock.ethereum.rlp;

/** The input is not the expected RLP. It has no stack trace, to keep bad input cheap. */
public final class MalformedRlpException extends Exception {

  public MalformedRlpException(String message) {
    super(message, null, false, false);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
