package network.superblock.libp2p.yamux;

import io.netty.buffer.ByteBuf;
import java.util.List;
import network.superblock.libp2p.wire.ProtocolViolation;

/**
 * The 12-byte header of a yamux frame.
 *
 * @param length the body size for {@code DATA}; otherwise a window delta, ping value or error code
 */
record FrameHeader(FrameType type, int flags, int stream, long length) {

  static final int SIZE = 12;
  static final int SYN = 1;
  static final int ACK = 2;
  static final int FIN = 4;
  static final int RST = 8;

  enum FrameType {
    DATA,
    WINDOW_UPDATE,
    PING,
    GO_AWAY
  }

  /** The yamux frame types, indexed by their wire code. */
  private static final List<FrameType> TYPES = List.of(FrameType.values());

  static FrameHeader read(ByteBuf in) {
    if (in.readByte() != 0) {
      throw new ProtocolViolation("unknown yamux version");
    }
    var code = in.readUnsignedByte();
    if (code >= TYPES.size()) {
      throw new ProtocolViolation("unknown yamux frame type " + code);
    }
    var type = TYPES.get(code);
    return new FrameHeader(type, in.readUnsignedShort(), in.readInt(), in.readUnsignedInt());
  }

  ByteBuf writeTo(ByteBuf out) {
    return out.writeByte(0)
        .writeByte(TYPES.indexOf(type))
        .writeShort(flags)
        .writeInt(stream)
        .writeInt((int) length);
  }

  boolean has(int flag) {
    return (flags & flag) != 0;
  }
}
