package network.superblock.libp2p.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reassembles length-prefixed frames. Memory grows with the bytes received, never with the declared
 * length.
 */
public final class FrameAssembler {

  private static final int FIRST_ALLOCATION = 1024;
  private static final int NO_FRAME = -1;

  private final int limit;
  private final byte[] prefix = new byte[9];
  private int prefixSize;
  private int length = NO_FRAME;
  private byte[] frame = {};
  private int size;

  /** Refuses frames of more than {@code limit} bytes. */
  public FrameAssembler(int limit) {
    this.limit = limit;
  }

  /** Prefixes a message with its varint length. */
  public static ByteBuf frame(ByteString message) {
    var length = Unpooled.buffer(Integer.BYTES);
    Varint.write(length, message.size());
    return Unpooled.wrappedBuffer(length, Unpooled.wrappedBuffer(message.asReadOnlyByteBuffer()));
  }

  /**
   * Reads from {@code in} until a frame is complete.
   *
   * @throws ProtocolViolation if the declared length is malformed or over the limit
   */
  public Optional<ByteString> next(ByteBuf in) {
    if (length == NO_FRAME && !readPrefix(in)) {
      return Optional.empty();
    }
    var more = Math.min(length - size, in.readableBytes());
    reserve(size + more);
    in.readBytes(frame, size, more);
    size += more;
    if (size < length) {
      return Optional.empty();
    }
    var whole = UnsafeByteOperations.unsafeWrap(frame);
    length = NO_FRAME;
    frame = new byte[0];
    size = 0;
    return Optional.of(whole);
  }

  /** Returns the announced size of the incomplete frame, or zero. */
  public int expected() {
    return Math.max(length, 0);
  }

  /** Returns the size in bytes of the buffer that holds the partly received frame. */
  public int held() {
    return frame.length;
  }

  private boolean readPrefix(ByteBuf in) {
    while (in.isReadable()) {
      prefix[prefixSize++] = in.readByte();
      if (prefix[prefixSize - 1] >= 0 || prefixSize == prefix.length) {
        var whole = Unpooled.wrappedBuffer(prefix, 0, prefixSize);
        prefixSize = 0;
        length = Varint.readLength(whole, limit);
        return true;
      }
    }
    return false;
  }

  private void reserve(int needed) {
    if (needed <= frame.length) {
      return;
    }
    var doubled = Math.max(FIRST_ALLOCATION, frame.length * 2);
    frame = Arrays.copyOf(frame, Math.min(length, Math.max(needed, doubled)));
  }
}
