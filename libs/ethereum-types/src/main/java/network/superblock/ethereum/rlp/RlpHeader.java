package network.superblock.ethereum.rlp;

/** The prefix of an RLP item, which encodes its kind (string or list) and its length. */
final class RlpHeader {

  static final int SHORT_STRING = 0x80;
  static final int LONG_STRING = 0xb7;
  static final int SHORT_LIST = 0xc0;
  static final int LONG_LIST = 0xf7;
  static final int MAX_SHORT_LENGTH = 55;

  private RlpHeader() {}

  /** Returns the RLP length prefix's size for any payload but a single byte below 0x80. */
  static int sizeFor(int payloadLength) {
    return payloadLength <= MAX_SHORT_LENGTH ? 1 : 1 + bytesOf(payloadLength);
  }

  /** Allocates an array for an RLP header and its payload, and writes the header. */
  static byte[] framed(int shortPrefix, int payloadLength) {
    var headerSize = sizeFor(payloadLength);
    var frame = new byte[Math.addExact(headerSize, payloadLength)];
    if (headerSize == 1) {
      frame[0] = (byte) (shortPrefix + payloadLength);
      return frame;
    }
    var lengthBytes = headerSize - 1;
    frame[0] = (byte) (shortPrefix + MAX_SHORT_LENGTH + lengthBytes);
    for (int i = lengthBytes, rest = payloadLength; i > 0; i--, rest >>>= 8) {
      frame[i] = (byte) rest;
    }
    return frame;
  }

  private static int bytesOf(int length) {
    return (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / 8;
  }
}
