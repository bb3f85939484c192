package network.superblock.libp2p.gossip;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import network.superblock.libp2p.proto.Rpc;
import network.superblock.libp2p.wire.Protobuf;
import network.superblock.libp2p.wire.ProtocolViolation;

/** Parses gossipsub RPCs, and rejects those with too many elements or oversized topics or ids. */
final class RpcCodec {

  /** Limits the elements in a gossipsub RPC. Honest peers send at most 5000 message ids. */
  private static final int MAX_ELEMENTS = 10_000;

  private static final int MAX_TOPIC_OR_ID = 256;

  private RpcCodec() {}

  static Rpc decode(ByteString encoded) {
    try {
      countElements(encoded.newCodedInput(), Rpc.getDescriptor());
    } catch (IOException e) {
      throw new ProtocolViolation("malformed RPC: " + e.getMessage());
    }
    return Protobuf.parse(Rpc.parser(), encoded);
  }

  /**
   * Counts a gossip RPC's protobuf elements before it is parsed, and throws if there are too many.
   * Otherwise a peer could make us allocate an object for every two bytes that it sends.
   */
  private static int countElements(CodedInputStream in, Descriptor type) throws IOException {
    var elements = 0;
    for (var tag = in.readTag(); tag != 0; tag = in.readTag()) {
      var field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      if (field == null || WireFormat.getTagWireType(tag) != WireFormat.WIRETYPE_LENGTH_DELIMITED) {
        in.skipField(tag);
        continue;
      }
      var length = in.readRawVarint32();
      if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        var outer = in.pushLimit(length);
        elements += 1 + countElements(in, field.getMessageType());
        in.popLimit(outer);
      } else {
        if (length > MAX_TOPIC_OR_ID
            && (field.isRepeated() || field.getType() == FieldDescriptor.Type.STRING)) {
          throw new ProtocolViolation("a topic or a message id is too long");
        }
        if (field.isRepeated()) {
          elements++;
        }
        in.skipRawBytes(length);
      }
      if (elements > MAX_ELEMENTS) {
        throw new ProtocolViolation("gossip RPC has too many elements");
      }
    }
    return elements;
  }
}
