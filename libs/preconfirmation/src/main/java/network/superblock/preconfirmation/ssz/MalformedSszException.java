package network.superblock.preconfirmation.ssz;

/** The bytes are not a valid container. It has no stack trace, to keep bad input cheap. */
public final class MalformedSszException extends RuntimeException {

  public MalformedSszException(String message) {
    super(message, null, false, false);
  }
}
