package network.superblock.libp2p.wire;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;

/** Shorthands for tests. */
public final class TestBytes {

  private TestBytes() {}

  public static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  public static byte[] varint(long value) {
    var out = Unpooled.buffer();
    Varint.write(out, value);
    return ByteBufUtil.getBytes(out);
  }
}
