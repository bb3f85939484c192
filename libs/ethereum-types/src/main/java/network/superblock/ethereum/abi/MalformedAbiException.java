package network.superblock.ethereum.abi;

/** The input is not the expected ABI encoding. It has no stack trace, to keep bad input cheap. */
public final class MalformedAbiException extends Exception {

  public MalformedAbiException(String message) {
    super(message, null, false, false);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
