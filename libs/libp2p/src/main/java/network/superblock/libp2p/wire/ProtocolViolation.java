package network.superblock.libp2p.wire;

/**
 * A peer broke its protocol, so its stream or connection is closed. This has no stack trace, to
 * keep bad input cheap.
 */
public class ProtocolViolation extends RuntimeException {

  public ProtocolViolation(String message) {
    super(message, null, false, false);
  }
}
