package network.superblock.preconfirmation.ssz;

/** Thrown for invalid SSZ. Has no stack trace, so that rejecting bad input is cheap. */
public final class MalformedSszException extends RuntimeException {

  public MalformedSszException(String message) {
    super(message, null, false, false);
  }
}
