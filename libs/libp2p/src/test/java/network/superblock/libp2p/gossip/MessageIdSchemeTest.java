package network.superblock.libp2p.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.Snappy;
import java.util.Optional;
import network.superblock.libp2p.wire.Mutations;
import network.superblock.libp2p.wire.TestBytes;
import org.junit.jupiter.api.Test;

/** Vectors of the Kona node: topic "test", data 0102030405, plain and as a snappy block. */
class MessageIdSchemeTest {

  private static final ByteString PLAIN = ByteString.fromHex("0102030405");
  private static final ByteString COMPRESSED = ByteString.fromHex("05100102030405");

  @Test
  void derivesKonasIds() {
    assertThat(id(PLAIN)).isEqualTo("ff3a6e999086783f249b4a4fab9f215046152b6d");
    assertThat(id(COMPRESSED)).isEqualTo("316cb6b9c695764bf1bfe4e1b60cc0e88563cbf5");
  }

  @Test
  void decompressesWhatAnotherImplementationCompressed() {
    var data = new byte[60_000];
    for (var i = 0; i < data.length; i++) {
      data[i] = (byte) (i / 300);
    }
    var out = Unpooled.buffer();
    new Snappy().encode(Unpooled.wrappedBuffer(data), out, data.length);
    var block = new byte[out.readableBytes()];
    out.readBytes(block);
    assertThat(decompress(ByteString.copyFrom(block))).contains(ByteString.copyFrom(data));
  }

  @Test
  void repeatsOverlappingPatterns() {
    assertThat(decompress(ByteString.fromHex("0a0461621d02")).map(TestBytes::hex))
        .isEqualTo(Optional.empty());
    assertThat(decompress(ByteString.fromHex("0a0461621e0200")).map(TestBytes::hex))
        .contains("61626162616261626162");
  }

  @Test
  void isNotFooledByADeclaredLength() {
    var bomb = ByteString.copyFrom(TestBytes.varint(1L << 40)).concat(PLAIN);
    assertThat(decompress(bomb)).isEmpty();
    assertThat(decompress(ByteString.fromHex("06100102030405"))).isEmpty();
    assertThat(decompress(ByteString.fromHex("04100102030405"))).isEmpty();
    assertThat(decompress(ByteString.EMPTY)).isEmpty();
  }

  @Test
  void survivesAnyBytes() {
    Mutations.fuzz(
        bytes -> decompress(ByteString.copyFrom(bytes)),
        COMPRESSED.toByteArray(),
        ByteString.fromHex("0a0c61620d02").toByteArray());
  }

  private static String id(ByteString data) {
    return TestBytes.hex(MessageIdScheme.of(RouterScenario.unsigned("test", data)));
  }

  private static Optional<ByteString> decompress(ByteString data) {
    return MessageIdScheme.decompress(data.toByteArray()).map(ByteString::copyFrom);
  }
}
