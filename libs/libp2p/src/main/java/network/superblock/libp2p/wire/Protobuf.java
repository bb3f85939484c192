package network.superblock.libp2p.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;

/** Parses the protobuf messages of peers. */
public final class Protobuf {

  private Protobuf() {}

  /** Parses protobuf, dropping unknown fields. Malformed input is a {@link ProtocolViolation}. */
  public static <T extends Message> T parse(Parser<T> parser, ByteString encoded) {
    try {
      return DiscardUnknownFieldsParser.wrap(parser).parseFrom(encoded);
    } catch (InvalidProtocolBufferException e) {
      throw new ProtocolViolation("malformed protobuf: " + e.getMessage());
    }
  }
}
