package network.superblock.messages.codec;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;

/**
 * Compresses block messages with zstd. A reader can tell compressed from uncompressed messages,
 * because zstd's first byte, 0x28, never starts one of our protobuf messages.
 */
final class BlockCompression {

  /** The maximum decompressed size of a block message, in bytes. */
  static final int MAX_DECOMPRESSED = 24 << 20;

  private static final int LEVEL = 3;
  private static final byte[] MAGIC = {0x28, (byte) 0xb5, 0x2f, (byte) 0xfd};

  private BlockCompression() {}

  static boolean isCompressed(byte[] value) {
    if (value.length < MAGIC.length) {
      return false;
    }
    for (var i = 0; i < MAGIC.length; i++) {
      if (value[i] != MAGIC[i]) {
        return false;
      }
    }
    return true;
  }

  static byte[] compress(byte[] message) {
    if (message.length > MAX_DECOMPRESSED) {
      throw new IllegalArgumentException("a block message of " + message.length + " bytes");
    }
    return Zstd.compress(message, LEVEL);
  }

  /**
   * Unpacks a zstd frame. A frame must declare its size and stay within it, which bounds the
   * memory.
   */
  static byte[] decompress(byte[] frame) {
    try {
      return unpack(frame, Zstd.getFrameContentSize(frame));
    } catch (ZstdException e) {
      throw new IllegalArgumentException("zstd frame is broken: " + e.getMessage(), e);
    }
  }

  private static byte[] unpack(byte[] frame, long size) {
    if (size <= 0) {
      throw new IllegalArgumentException("zstd frame does not say its size");
    }
    if (size > MAX_DECOMPRESSED) {
      throw new IllegalArgumentException("zstd frame holds " + size + " bytes");
    }
    var message = new byte[(int) size];
    if (Zstd.decompress(message, frame) != size) {
      throw new IllegalArgumentException("zstd frame is broken: it holds less than it says");
    }
    return message;
  }
}
