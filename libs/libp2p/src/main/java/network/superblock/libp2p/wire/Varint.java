package network.superblock.libp2p.wire;

import io.netty.buffer.ByteBuf;

/**
 * Reads and writes libp2p's varints: unsigned LEB128 of at most nine bytes, in its shortest form.
 * See multiformats, "unsigned-varint". Protobuf's varint reader is not used, because it accepts
 * longer forms and cannot handle incomplete input.
 */
public final class Varint {

  /** The value that {@link #read} returns if the buffer ends in the middle of a varint. */
  public static final long INCOMPLETE = -1;

  private static final int MAX_BYTES = 9;

  private Varint() {}

  public static void write(ByteBuf out, long value) {
    if (value < 0) {
      throw new IllegalArgumentException("a varint holds 63 bits: " + value);
    }
    var rest = value;
    while (rest > 0x7f) {
      out.writeByte((int) ((rest & 0x7f) | 0x80));
      rest >>>= 7;
    }
    out.writeByte((int) rest);
  }

  /**
   * Reads a varint. If bytes are missing, returns {@link #INCOMPLETE} and consumes nothing.
   *
   * @throws ProtocolViolation if the varint exceeds nine bytes or is not minimally encoded
   */
  public static long read(ByteBuf in) {
    var start = in.readerIndex();
    var available = Math.min(in.readableBytes(), MAX_BYTES);
    var value = 0L;
    for (var i = 0; i < available; i++) {
      var next = in.getByte(start + i);
      value |= (long) (next & 0x7f) << (7 * i);
      if (next >= 0) {
        if (next == 0 && i > 0) {
          throw new ProtocolViolation("varint is not in its shortest form");
        }
        in.skipBytes(i + 1);
        return value;
      }
    }
    if (available == MAX_BYTES) {
      throw new ProtocolViolation("varint is longer than nine bytes");
    }
    return INCOMPLETE;
  }

  /**
   * Reads a length prefix, and throws before any allocation if it exceeds the limit.
   *
   * @param limit the largest length allowed, in bytes
   */
  public static int readLength(ByteBuf in, int limit) {
    var length = read(in);
    if (length > limit) {
      throw new ProtocolViolation("length " + length + " is over the limit of " + limit);
    }
    return (int) length;
  }
}
