package network.superblock.messages.codec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/**
 * Counts a message's fields before it is parsed. Two bytes of input can create an object of forty
 * bytes, so the input's size alone does not bound the memory.
 */
final class FieldCounter {

  private static final int MAX_FIELDS = 1 << 19;
  private static final int MAX_DEPTH = 16;

  private int fields;

  private FieldCounter() {}

  /**
   * Counts the fields of an encoded message without building it.
   *
   * @throws IllegalArgumentException if there are too many fields or nesting levels
   * @throws IOException if the bytes are not protobuf
   */
  static void require(byte[] message, Descriptor type) throws IOException {
    new FieldCounter().count(CodedInputStream.newInstance(message), type, 0);
  }

  private void count(CodedInputStream in, Descriptor type, int depth) throws IOException {
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException("nested deeper than " + MAX_DEPTH);
    }
    for (var tag = in.readTag(); tag != 0; tag = in.readTag()) {
      if (++fields > MAX_FIELDS) {
        throw new IllegalArgumentException("more than " + MAX_FIELDS + " fields");
      }
      var field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
      var nested =
          field != null
              && field.getJavaType() == JavaType.MESSAGE
              && WireFormat.getTagWireType(tag) == WireFormat.WIRETYPE_LENGTH_DELIMITED;
      if (nested) {
        var outer = in.pushLimit(in.readRawVarint32());
        count(in, field.getMessageType(), depth + 1);
        in.popLimit(outer);
      } else if (!in.skipField(tag)) {
        throw new IllegalArgumentException("a group ends that did not start");
      }
    }
  }
}
