package network.superblock.libp2p.multistream;

import network.superblock.libp2p.wire.ProtocolViolation;

/** The libp2p peer supports none of the protocols proposed in multistream-select. */
public final class NoCommonProtocol extends ProtocolViolation {

  public NoCommonProtocol(String message) {
    super(message);
  }
}
